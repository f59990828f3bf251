import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Prints the settings that a topic can have, in the format of Settings.java.
 * java -cp '<kafka>/libs/*' TopicSettings.java
 */
class TopicSettings {
    public static void main(String[] args) {
        for (ConfigDef.ConfigKey key : new TreeMap<>(LogConfig.configKeys()).values()) {
            String bound = key.validator == null ? "" : key.validator.toString();
            System.out.println(key.name + " " + key.type + (bound.matches("\\[.*\\]") ? " " + bound.replace(" ", "") : ""));
        }
    }
}
