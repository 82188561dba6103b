import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A consumer of many partitions in one node's rack. It must fetch all of them from that node, and its fetch session
 * must not resend idle partitions.
 * Usage: java -cp 'jars/*' NearbyConsumer.java bootstrap-servers rack node-id
 */
public class NearbyConsumer {
  private static final String TOPIC = "java-nearby";
  private static final int PARTITIONS = 500;
  private static final int RECORDS = 5000;
  private static final int IDLE_REQUESTS = 5;
  /** A full fetch request would have about 15,000 bytes. */
  private static final double IDLE_REQUEST_BYTES_MAX = 500;
  private static final long TIMEOUT_MS = 60_000;

  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;
  private final String node;
  /** What was received, by partition. */
  private final Map<Integer, List<String>> received = new HashMap<>();
  private int count = 0;

  public static void main(String[] args) throws Exception {
    Map<String, Object> cluster = Map.of("bootstrap.servers", args[0]);
    try (Admin admin = Admin.create(cluster)) {
      admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all().get();
    }
    Map<String, Object> nearby = Map.of("bootstrap.servers", args[0], "client.rack", args[1], "auto.offset.reset", "earliest");
    try (var producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(nearby, new StringDeserializer(), new StringDeserializer())) {
      new NearbyConsumer(producer, consumer, args[2]).run();
    }
  }

  private NearbyConsumer(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer, String node) {
    this.producer = producer;
    this.consumer = consumer;
    this.node = node;
  }

  private void run() {
    consumer.assign(consumer.partitionsFor(TOPIC).stream().map(info -> new TopicPartition(TOPIC, info.partition())).toList());
    for (int partition = 0; partition < PARTITIONS; partition++) send(partition, "first");
    readUntil(PARTITIONS);
    pollUntil("each partition is read on the node in the rack", this::isNearby);
    checkIdle();
    for (int sent = 0; sent < RECORDS; sent++) {
      send(sent * 7 % PARTITIONS, "" + sent);
      if (sent % 100 == 0) poll();
    }
    readUntil(PARTITIONS + RECORDS);
    check();
  }

  private void send(int partition, String value) {
    producer.send(new ProducerRecord<>(TOPIC, partition, null, value));
  }

  private void readUntil(int wanted) {
    producer.flush();
    pollUntil("all records have come", () -> count >= wanted);
  }

  private void poll() {
    consumer.poll(Duration.ofMillis(100)).forEach(record -> {
      received.computeIfAbsent(record.partition(), partition -> new ArrayList<>()).add(record.value());
      count++;
    });
  }

  private void pollUntil(String what, java.util.function.BooleanSupplier condition) {
    long deadlineMs = System.currentTimeMillis() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      if (System.currentTimeMillis() > deadlineMs) throw new IllegalStateException("timed out waiting until " + what);
      poll();
    }
  }

  /** Partitions that the node leads are also read there, without a redirect. */
  private boolean isNearby() {
    for (PartitionInfo info : consumer.partitionsFor(TOPIC)) {
      if (info.leader() == null) return false;
      String expected = info.leader().idString().equals(node) ? "-1.0" : node + ".0";
      Map<String, String> tags = Map.of("partition", "" + info.partition());
      if (!expected.equals("" + metric("preferred-read-replica", tags))) return false;
    }
    return true;
  }

  private void checkIdle() {
    Map<String, String> tags = Map.of("node-id", "node-" + node);
    double[] before = {metric("request-total", tags), metric("outgoing-byte-total", tags)};
    pollUntil("there were idle fetches", () -> metric("request-total", tags) >= before[0] + IDLE_REQUESTS);
    double requests = metric("request-total", tags) - before[0];
    double bytes = (metric("outgoing-byte-total", tags) - before[1]) / requests;
    if (bytes > IDLE_REQUEST_BYTES_MAX) throw new IllegalStateException("an idle fetch has " + bytes + " bytes");
  }

  private Double metric(String name, Map<String, String> tags) {
    for (var metric : consumer.metrics().entrySet()) {
      MetricName key = metric.getKey();
      if (key.name().equals(name) && key.tags().entrySet().containsAll(tags.entrySet())) {
        return ((Number) metric.getValue().metricValue()).doubleValue();
      }
    }
    return null;
  }

  private void check() {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      List<String> expected = new ArrayList<>(List.of("first"));
      for (int sent = 0; sent < RECORDS; sent++) if (sent * 7 % PARTITIONS == partition) expected.add("" + sent);
      List<String> values = received.get(partition);
      if (!expected.equals(values)) throw new IllegalStateException("partition " + partition + ": " + values);
    }
  }
}
