import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Prints the settings of Kafka Streams, of its clients and of topics, one per line: `consumer max.poll.records`.
 * java -cp '<jars of kafka-streams>/*' Names.java
 */
class Names {
    public static void main(String[] args) throws IllegalAccessException {
        print("streams", StreamsConfig.configDef().names());
        print("consumer", ConsumerConfig.configNames());
        print("producer", ProducerConfig.configNames());
        print("admin", AdminClientConfig.configNames());
        Set<String> ofTopics = new TreeSet<>();
        for (Field field : TopicConfig.class.getFields()) {
            if (Modifier.isStatic(field.getModifiers()) && field.getName().endsWith("_CONFIG")) ofTopics.add((String) field.get(null));
        }
        print("topic", ofTopics);
    }

    private static void print(String owner, Set<String> names) {
        for (String name : new TreeSet<>(names)) System.out.println(owner + " " + name);
    }
}
