import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Leaves a share group with unfinished records between acknowledged ones, or checks that exactly those remain.
 *
 * <pre>
 * java -cp 'jars/*' ShareGroupContents.java bootstrap-servers fill
 * java -cp 'jars/*' ShareGroupContents.java bootstrap-servers check
 * </pre>
 */
public class ShareGroupContents {
  private static final String TOPIC = "jobs";
  private static final String GROUP = "workers";
  private static final int PARTITIONS = 3;
  private static final int RECORDS = 10;
  private static final List<Long> RELEASED = List.of(2L, 6L, 7L);
  private static final long REJECTED = 4;
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long WAIT_MS = 60_000;

  /** Prints other threads' errors, which Java hides in source-file mode. */
  public static void main(String[] args) {
    try {
      Map<String, Object> settings = Map.of("bootstrap.servers", args[0]);
      if (args[1].equals("fill")) fill(settings);
      else check(settings);
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
  }

  private static void fill(Map<String, Object> settings) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1))).all().get();
      List<AlterConfigOp> configs = List.of(
          new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET),
          new AlterConfigOp(new ConfigEntry("share.delivery.count.limit", "10"), AlterConfigOp.OpType.SET));
      admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), configs)).all().get();
    }
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < PARTITIONS * RECORDS; i++) {
        producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, "job " + i));
      }
    }
    consume(settings, PARTITIONS * RECORDS);
  }

  private static void check(Map<String, Object> settings) {
    Map<String, ConsumerRecord<String, String>> records = consume(settings, PARTITIONS * RELEASED.size());
    for (ConsumerRecord<String, String> record : records.values()) {
      if (RELEASED.contains(record.offset()) && record.deliveryCount().get() > 1) continue;
      throw new IllegalStateException("the share group lost the state of " + record);
    }
  }

  /** Acknowledges records until this many different ones have been delivered. */
  private static Map<String, ConsumerRecord<String, String>> consume(Map<String, Object> base, int count) {
    Map<String, Object> settings = new HashMap<>(base);
    settings.putAll(Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit"));
    Map<String, ConsumerRecord<String, String>> records = new TreeMap<>();
    long deadline = System.currentTimeMillis() + WAIT_MS;
    try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      while (records.size() < count) {
        if (System.currentTimeMillis() > deadline) throw new IllegalStateException("got only " + records.keySet());
        for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
          records.put(record.partition() + "@" + record.offset(), record);
          AcknowledgeType finished = record.offset() == REJECTED ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
          consumer.acknowledge(record, RELEASED.contains(record.offset()) ? AcknowledgeType.RELEASE : finished);
        }
        consumer.commitSync();
      }
    }
    return records;
  }
}
