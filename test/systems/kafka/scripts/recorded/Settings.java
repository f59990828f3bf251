import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/**
 * Prints the settings that Kafka has, one per line: the name, the type of the value and, if Kafka provides them in a readable form, the
 * bounds or the allowed values.
 * java -cp '<kafka>/libs/*' Settings.java
 */
class Settings {
    public static void main(String[] args) {
        for (ConfigDef.ConfigKey key : new TreeMap<>(AbstractKafkaConfig.CONFIG_DEF.configKeys()).values()) {
            String bound = key.validator == null ? "" : key.validator.toString();
            System.out.println(key.name + " " + key.type + (bound.matches("\\[.*\\]") ? " " + bound.replace(" ", "") : ""));
        }
    }
}
