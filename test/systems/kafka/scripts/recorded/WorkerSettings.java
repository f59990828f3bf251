import java.lang.reflect.Method;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.runtime.distributed.Crypto;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;

/**
 * Prints the numeric settings of Kafka Connect's workers, in the format of Settings.java.
 * java -cp '<kafka>/libs/*' WorkerSettings.java
 */
class WorkerSettings {
    public static void main(String[] args) throws ReflectiveOperationException {
        Method config = DistributedConfig.class.getDeclaredMethod("config", Crypto.class);
        config.setAccessible(true);
        ConfigDef definitions = (ConfigDef) config.invoke(null, Crypto.SYSTEM);
        for (ConfigDef.ConfigKey key : new TreeMap<>(definitions.configKeys()).values()) {
            if (!key.type.name().matches("SHORT|INT|LONG|DOUBLE")) continue;
            String bound = key.validator == null ? "" : key.validator.toString();
            System.out.println(key.name + " " + key.type + (bound.matches("\\[.*\\]") ? " " + bound.replace(" ", "") : ""));
        }
    }
}
