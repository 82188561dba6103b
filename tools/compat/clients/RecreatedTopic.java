import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A default producer sends while its topic is deleted and recreated.
 * Usage: java -cp 'jars/*' RecreatedTopic.java bootstrap-servers
 */
public class RecreatedTopic {
  private static final int RUNS = 6;

  private final String topic;
  private final NewTopic newTopic;
  private final Admin admin;
  private final Map<String, Object> cluster;
  private final Queue<Integer> acked = new ConcurrentLinkedQueue<>();
  private int sent = 0;

  public static void main(String[] args) throws Exception {
    Map<String, Object> cluster = Map.of("bootstrap.servers", args[0]);
    try (Admin admin = Admin.create(cluster)) {
      for (int run = 0; run < RUNS; run++) new RecreatedTopic(run, admin, cluster).run(run % 3 != 0);
    }
  }

  private RecreatedTopic(int run, Admin admin, Map<String, Object> cluster) {
    this.topic = "java-again-" + run;
    // With one replica the new topic may be on another node.
    this.newTopic = new NewTopic(topic, 1, (short) (run % 2 == 0 ? 1 : 3));
    this.admin = admin;
    this.cluster = cluster;
  }

  private void run(boolean sendsMeanwhile) throws Exception {
    admin.createTopics(List.of(newTopic)).all().get();
    int again;
    try (var producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer())) {
      send(producer, 50);
      producer.flush();
      var deleted = admin.deleteTopics(List.of(topic)).all();
      while (sendsMeanwhile && !deleted.isDone()) sendSlowly(producer);
      deleted.get();
      var created = admin.createTopics(List.of(newTopic)).all();
      while (sendsMeanwhile && !created.isDone()) sendSlowly(producer);
      try {
        created.get();
      } catch (ExecutionException error) {
        // The producer's metadata request has already created the topic.
        if (!(error.getCause() instanceof TopicExistsException)) throw error;
      }
      again = sent;
      send(producer, 100);
      producer.flush();
    }
    check(again, read());
  }

  private void sendSlowly(KafkaProducer<String, String> producer) throws InterruptedException {
    send(producer, 1);
    Thread.sleep(2);
  }

  private void send(KafkaProducer<String, String> producer, int count) {
    for (int end = sent + count; sent < end; sent++) {
      int value = sent;
      producer.send(new ProducerRecord<>(topic, 0, null, "" + value), (written, error) -> {
        if (error == null) acked.add(value);
        else System.err.println(value + " was rejected: " + error);
      });
    }
  }

  private List<Integer> read() {
    Map<String, Object> config = Map.of("bootstrap.servers", cluster.get("bootstrap.servers"), "auto.offset.reset", "none");
    List<Integer> values = new ArrayList<>();
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      var partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(Integer.parseInt(record.value())));
      }
    }
    return values;
  }

  private void check(int again, List<Integer> values) {
    if (!values.equals(new ArrayList<>(new TreeSet<>(values)))) {
      throw new IllegalStateException("records are out of order or duplicated: " + values);
    }
    for (int value = again; value < sent; value++) {
      if (!acked.contains(value)) throw new IllegalStateException(value + " was not acknowledged");
      if (!values.contains(value)) throw new IllegalStateException(value + " was acknowledged and is missing");
    }
  }
}
