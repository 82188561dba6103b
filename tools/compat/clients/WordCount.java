import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Kafka Streams counts words, exactly once.
 *
 * <pre>
 * java -cp 'jars/*' WordCount.java bootstrap-servers directory write  writes the lines
 * java -cp 'jars/*' WordCount.java bootstrap-servers directory count  resumes counting, and checks each count
 * </pre>
 */
public class WordCount {
  private static final String LINES = "streams-lines";
  private static final String COUNTS = "streams-counts";
  private static final int PARTITIONS = 2;
  private static final int LINE_COUNT = 2000;
  /** Each line has one of ten words, and one word common to all lines. */
  private static final int WORD_COUNT = 2 * LINE_COUNT;
  private static final int SHOWN_EVERY = 400;
  private static final Duration WAIT = Duration.ofSeconds(150);

  private final String bootstrap;
  private final Path directory;

  /** Prints other threads' errors, which Java hides in source-file mode. */
  public static void main(String[] args) {
    try {
      var count = new WordCount(args[0], Path.of(args[1]));
      if (args[2].equals("write")) count.write();
      else count.count();
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
  }

  private WordCount(String bootstrap, Path directory) {
    this.bootstrap = bootstrap;
    this.directory = directory;
  }

  private void write() throws Exception {
    Map<String, Object> cluster = Map.of("bootstrap.servers", bootstrap);
    try (var admin = Admin.create(cluster)) {
      var topics = List.of(LINES, COUNTS).stream().map(name -> new NewTopic(name, PARTITIONS, (short) 3)).toList();
      admin.createTopics(topics).all().get();
    }
    try (var producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer())) {
      for (int line = 0; line < LINE_COUNT; line++) {
        producer.send(new ProducerRecord<>(LINES, line % PARTITIONS, null, "all word" + line % 10));
      }
    }
  }

  private void count() {
    try (var streams = new KafkaStreams(topology().build(), config())) {
      streams.setUncaughtExceptionHandler((error) -> {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
        return null;
      });
      streams.start();
      check(waitForCounts());
    }
  }

  private static StreamsBuilder topology() {
    var builder = new StreamsBuilder();
    builder.<String, String>stream(LINES)
        // Leave time for a kill in the middle of the run.
        .peek((key, line) -> sleep(4))
        .flatMapValues(line -> List.of(line.split(" ")))
        .groupBy((key, word) -> word)
        .count()
        .toStream()
        .to(COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
    return builder;
  }

  private Properties config() {
    var config = new Properties();
    config.put("application.id", "streams-words");
    config.put("bootstrap.servers", bootstrap);
    config.put("processing.guarantee", "exactly_once_v2");
    config.put("state.dir", directory.toString());
    config.put("default.key.serde", Serdes.StringSerde.class);
    config.put("default.value.serde", Serdes.StringSerde.class);
    // Without a cache every count is written, so a missing or duplicated one is visible.
    config.put("statestore.cache.max.bytes", 0);
    config.put("session.timeout.ms", 6000);
    return config;
  }

  /** Reads all counts of each word in order, and prints progress periodically. */
  private Map<String, List<Long>> waitForCounts() {
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed");
    Map<String, List<Long>> counts = new HashMap<>();
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer())) {
      var partitions = IntStream.range(0, PARTITIONS).mapToObj(index -> new TopicPartition(COUNTS, index)).toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      long deadline = System.nanoTime() + WAIT.toNanos();
      int total = 0;
      while (total < WORD_COUNT) {
        if (System.nanoTime() > deadline) throw new IllegalStateException(total + " of " + WORD_COUNT + " counts came");
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          counts.computeIfAbsent(record.key(), word -> new ArrayList<>()).add(record.value());
          total++;
          if (total % SHOWN_EVERY == 0) System.out.println("counted " + total);
        }
      }
    }
    return counts;
  }

  private static void check(Map<String, List<Long>> counts) {
    counts.forEach((word, values) -> {
      long expected = word.equals("all") ? LINE_COUNT : LINE_COUNT / 10;
      for (int index = 0; index < values.size(); index++) {
        if (values.get(index) != index + 1) throw new IllegalStateException(word + " was counted " + values);
      }
      if (values.size() != expected) throw new IllegalStateException(word + " was counted to " + values.size());
    });
  }

  private static void sleep(int ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
    }
  }
}
