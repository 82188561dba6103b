import java.util.Properties;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** Prints this Apache Kafka version's ApiVersions response as JSON, with client metrics enabled. */
public class KafkaApis {
    public static void main(String[] args) throws Exception {
        Properties about = new Properties();
        about.load(ClassLoader.getSystemResourceAsStream("kafka/kafka-version.properties"));
        StringBuilder out = new StringBuilder("{\n  \"kafka\": \"" + about.getProperty("version") + "\",\n  \"apis\": [");
        String separator = "\n";
        for (var api : ApiVersionsResponse.brokerApiVersions(ListenerType.BROKER, false, true)) {
            String name = ApiKeys.forId(api.apiKey()).name;
            out.append(separator).append(String.format("    { \"key\": %d, \"name\": \"%s\", \"min\": %d, \"max\": %d }",
                api.apiKey(), name, api.minVersion(), api.maxVersion()));
            separator = ",\n";
        }
        System.out.println(out.append("\n  ]\n}"));
    }
}
