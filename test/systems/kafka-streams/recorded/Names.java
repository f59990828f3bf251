import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Prints the settings of Kafka Streams, of its clients and of topics, one per line: `consumer max.poll.records INT [1,...]`.
 * java -cp '<jars of kafka-streams>/*' Names.java
 */
class Names {
    public static void main(String[] args) throws IllegalAccessException {
        print("streams", StreamsConfig.configDef());
        print("consumer", ConsumerConfig.configDef());
        print("producer", ProducerConfig.configDef());
        print("admin", AdminClientConfig.configDef());
        Set<String> ofTopics = new TreeSet<>();
        for (Field field : TopicConfig.class.getFields()) {
            if (Modifier.isStatic(field.getModifiers()) && field.getName().endsWith("_CONFIG")) ofTopics.add((String) field.get(null));
        }
        for (String name : ofTopics) System.out.println("topic " + name);
    }

    private static void print(String owner, ConfigDef definitions) {
        for (String name : new TreeSet<>(definitions.names())) {
            ConfigDef.ConfigKey key = definitions.configKeys().get(name);
            String bound = key.validator == null ? "" : key.validator.toString();
            System.out.println(owner + " " + name + " " + key.type + (bound.matches("\\[.*\\]") ? " " + bound.replace(" ", "") : ""));
        }
    }
}
