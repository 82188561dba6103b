import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs an idempotent producer, a transactional producer and a consumer group while their broker is replaced. Prints a
 * line once they have started, and stops them on a line from standard input. Then checks that each record is in the
 * log once, each transaction is complete, and the group has seen every record.
 *
 * <pre>java -cp 'jars/*' LiveClients.java bootstrap-servers</pre>
 */
public class LiveClients {
  private static final int BEGUN_AFTER = 200;
  private static final int PER_TRANSACTION = 3;
  private static final Duration POLL = Duration.ofMillis(200);
  /** Longer than any broker downtime. */
  private static final int TIMEOUT_MS = 600_000;

  private final String bootstrap;
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> seen = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> problems = new ConcurrentLinkedQueue<>();
  private volatile int transactions = 0;
  private volatile boolean isOver = false;

  public static void main(String[] args) {
    try {
      new LiveClients(args[0]).run();
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
  }

  private LiveClients(String bootstrap) {
    this.bootstrap = bootstrap;
  }

  private void run() throws Exception {
    try (Admin admin = Admin.create(settings())) {
      admin.createTopics(List.of(new NewTopic("living", 3, (short) 1), new NewTopic("living-whole", 1, (short) 1))).all().get();
    }
    List<Thread> writers = List.of(start(this::produce), start(this::produceInTransactions));
    List<Thread> readers = List.of(start(this::consume), start(this::consume));
    while (seen.size() < BEGUN_AFTER || transactions < 5) Thread.sleep(100);
    System.out.println("begun");
    System.in.read();
    isOver = true;
    for (Thread writer : writers) writer.join();
    for (Thread reader : readers) reader.join();
    checkLog();
    problems.stream().limit(10).forEach(System.out::println);
    System.out.println(sent.size() + " records, " + transactions + " transactions, " + problems.size() + " problems");
    System.exit(problems.isEmpty() ? 0 : 1);
  }

  private interface Work {
    void run() throws Exception;
  }

  private Thread start(Work work) {
    var thread = new Thread(() -> {
      try {
        work.run();
      } catch (Exception error) {
        problems.add(error.toString());
      }
    });
    thread.start();
    return thread;
  }

  private void produce() throws Exception {
    try (var producer = producer()) {
      for (int i = 0; !isOver; i++) {
        String value = "record " + i;
        sent.add(value);
        producer.send(new ProducerRecord<>("living", value, value), (metadata, error) -> {
          if (error != null) problems.add(value + ": " + error);
        });
        Thread.sleep(5);
      }
    }
  }

  private void produceInTransactions() throws Exception {
    try (var producer = producer("transactional.id", "living", "transaction.timeout.ms", TIMEOUT_MS)) {
      producer.initTransactions();
      while (!isOver) {
        producer.beginTransaction();
        for (int i = 0; i < PER_TRANSACTION; i++) producer.send(new ProducerRecord<>("living-whole", "transaction " + transactions));
        Thread.sleep(50);
        producer.commitTransaction();
        transactions++;
      }
    }
  }

  private void consume() {
    Map<String, Object> settings = settings("group.id", "living", "auto.offset.reset", "earliest", "auto.commit.interval.ms", 500);
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("living"));
      while (!isOver || !seen.keySet().containsAll(sent)) {
        consumer.poll(POLL).forEach(record -> seen.merge(record.value(), 1, Integer::sum));
      }
    }
  }

  private void checkLog() {
    Map<String, Integer> counts = new HashMap<>();
    var partitions = new ArrayList<>(List.of(new TopicPartition("living-whole", 0)));
    for (int i = 0; i < 3; i++) partitions.add(new TopicPartition("living", i));
    Map<String, Object> settings = settings("isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        consumer.poll(POLL).forEach(record -> counts.merge(record.value(), 1, Integer::sum));
      }
    }
    for (String value : sent) expect(value, 1, counts);
    for (int i = 0; i < transactions; i++) expect("transaction " + i, PER_TRANSACTION, counts);
  }

  private void expect(String value, int times, Map<String, Integer> counts) {
    int count = counts.getOrDefault(value, 0);
    if (count != times) problems.add(value + " is in the log " + count + " times, not " + times);
  }

  private KafkaProducer<String, String> producer(Object... more) {
    Map<String, Object> settings = settings(more);
    settings.putAll(Map.of("delivery.timeout.ms", TIMEOUT_MS, "max.block.ms", TIMEOUT_MS));
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  private Map<String, Object> settings(Object... more) {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
    for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
    return settings;
  }
}
