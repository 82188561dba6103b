import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Copies records between topics in transactions that also commit the consumed offsets.
 *
 * <pre>
 * java -cp 'jars/*' TransactionalCopy.java bootstrap-servers die     writes the input, copies a part, and dies in a transaction
 * java -cp 'jars/*' TransactionalCopy.java bootstrap-servers finish  copies the rest, and checks for exactly one copy
 * java -cp 'jars/*' TransactionalCopy.java bootstrap-servers fence   two producers with the same transactional id
 * </pre>
 */
public class TransactionalCopy {
  private static final String INPUT = "java-copy-in";
  private static final String OUTPUT = "java-copy-out";
  private static final String FENCED = "java-fenced";
  private static final int PARTITIONS = 3;
  private static final int RECORDS = 300;
  private static final int DIES_AFTER = 10;
  private static final Duration WAIT = Duration.ofSeconds(60);

  private final String bootstrap;

  /** Prints other threads' errors, which Java hides in source-file mode. */
  public static void main(String[] args) {
    try {
      new TransactionalCopy(args[0]).run(args[1]);
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
  }

  private TransactionalCopy(String bootstrap) {
    this.bootstrap = bootstrap;
  }

  private void run(String command) throws Exception {
    switch (command) {
      case "die" -> {
        writeInput();
        copy(DIES_AFTER);
        throw new IllegalStateException("the input ended before the copy was to die");
      }
      case "finish" -> {
        copy(Integer.MAX_VALUE);
        checkOutput();
      }
      case "fence" -> fence();
      default -> throw new IllegalArgumentException(command);
    }
  }

  private void writeInput() throws Exception {
    createTopics(INPUT, OUTPUT);
    try (var producer = producer(Map.of())) {
      for (int value = 0; value < RECORDS; value++) {
        producer.send(new ProducerRecord<>(INPUT, value % PARTITIONS, null, value));
      }
    }
  }

  /** Aborts and repeats every third transaction. After the given number, the process exits in an open one. */
  private void copy(int diesAfter) {
    try (var producer = producer(Map.of("transactional.id", "java-copy"));
        var consumer = consumer(Map.of("group.id", "java-copy", "max.poll.records", 10, "session.timeout.ms", 6000))) {
      producer.initTransactions();
      consumer.subscribe(List.of(INPUT));
      int transactions = 0;
      while (!hasReadAll(consumer)) {
        var records = consumer.poll(Duration.ofMillis(200));
        if (records.isEmpty()) continue;
        producer.beginTransaction();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (var record : records) {
          producer.send(new ProducerRecord<>(OUTPUT, record.partition(), null, record.value()));
          next.put(new TopicPartition(INPUT, record.partition()), new OffsetAndMetadata(record.offset() + 1));
        }
        transactions++;
        if (transactions > diesAfter) {
          producer.flush();
          Runtime.getRuntime().halt(0);
        }
        producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
        if (transactions % 3 == 0) {
          producer.abortTransaction();
          goBack(consumer);
        } else {
          producer.commitTransaction();
        }
      }
    }
  }

  private static boolean hasReadAll(KafkaConsumer<Integer, Integer> consumer) {
    var assigned = consumer.assignment();
    if (assigned.size() < PARTITIONS) return false;
    return assigned.stream().allMatch(partition -> consumer.position(partition) == RECORDS / PARTITIONS);
  }

  /** Seeks back to the last committed offsets. */
  private static void goBack(KafkaConsumer<Integer, Integer> consumer) {
    var committed = consumer.committed(consumer.assignment());
    committed.forEach((partition, offset) -> consumer.seek(partition, offset == null ? 0 : offset.offset()));
  }

  private void checkOutput() {
    var expected = IntStream.range(0, RECORDS).boxed().toList();
    expectSame("committed records", read(OUTPUT, "read_committed").stream().sorted().toList(), expected);
    var all = read(OUTPUT, "read_uncommitted");
    expectSame("all values", List.copyOf(new TreeSet<>(all)), expected);
    if (all.size() == RECORDS) throw new IllegalStateException("nothing of the aborted transactions is in the log");
  }

  private void fence() throws Exception {
    createTopics(FENCED);
    Map<String, Object> id = Map.of("transactional.id", "java-fenced");
    try (var first = producer(id); var second = producer(id)) {
      first.initTransactions();
      first.beginTransaction();
      first.send(new ProducerRecord<>(FENCED, 0, null, 1)).get();
      second.initTransactions();
      second.beginTransaction();
      second.send(new ProducerRecord<>(FENCED, 0, null, 2)).get();
      try {
        first.send(new ProducerRecord<>(FENCED, 0, null, 3));
        first.commitTransaction();
        throw new IllegalStateException("the first producer was not fenced");
      } catch (ProducerFencedException | InvalidProducerEpochException error) {
        System.out.println("fenced: " + error.getMessage());
      }
      second.commitTransaction();
    }
    expectSame("committed records", read(FENCED, "read_committed"), List.of(2));
  }

  private void createTopics(String... names) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      var topics = List.of(names).stream().map(name -> new NewTopic(name, PARTITIONS, (short) 3)).toList();
      admin.createTopics(topics).all().get();
    }
  }

  private KafkaProducer<Integer, Integer> producer(Map<String, Object> config) {
    Map<String, Object> all = new HashMap<>(config);
    all.put("bootstrap.servers", bootstrap);
    return new KafkaProducer<>(all, new IntegerSerializer(), new IntegerSerializer());
  }

  private KafkaConsumer<Integer, Integer> consumer(Map<String, Object> config) {
    Map<String, Object> all = new HashMap<>(config);
    all.put("bootstrap.servers", bootstrap);
    all.put("auto.offset.reset", "earliest");
    all.put("enable.auto.commit", false);
    all.putIfAbsent("isolation.level", "read_committed");
    return new KafkaConsumer<>(all, new IntegerDeserializer(), new IntegerDeserializer());
  }

  /** Reads each partition to its end offset for the isolation level. */
  private List<Integer> read(String topic, String isolationLevel) {
    List<Integer> values = new ArrayList<>();
    try (var consumer = consumer(Map.of("isolation.level", isolationLevel))) {
      var partitions = IntStream.range(0, PARTITIONS).mapToObj(index -> new TopicPartition(topic, index)).toList();
      consumer.assign(partitions);
      var ends = consumer.endOffsets(partitions);
      long deadline = System.nanoTime() + WAIT.toNanos();
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        if (System.nanoTime() > deadline) throw new IllegalStateException(topic + " cannot be read to its end: " + ends);
        for (ConsumerRecord<Integer, Integer> record : consumer.poll(Duration.ofMillis(200))) values.add(record.value());
      }
    }
    return values;
  }

  private static void expectSame(String what, List<Integer> actual, List<Integer> expected) {
    if (actual.equals(expected)) return;
    var twice = actual.stream().filter(value -> Collections.frequency(actual, value) > 1).distinct().toList();
    var missing = expected.stream().filter(value -> !actual.contains(value)).toList();
    throw new IllegalStateException(what + ": missing " + missing + ", more than once " + twice + ", in all " + actual.size());
  }
}
