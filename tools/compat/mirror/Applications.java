import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * Two consumers and two Kafka Streams applications, which share a JVM to save memory. They read the topic "events"
 * until SIGTERM, and then commit and close.
 *
 * <pre>
 * java -cp 'jars/*' Applications.java client.properties output-directory state-directory streams-protocol
 * </pre>
 *
 * Each consumer appends the values to a file in the output directory. The last argument is the group protocol of the
 * second Streams application.
 */
public class Applications {
  private static final String EVENTS = "events";

  private final Properties connection = new Properties();
  private final Path directory;
  private volatile boolean isStopping;

  public static void main(String[] args) throws IOException {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    new Applications(Path.of(args[0]), Path.of(args[1])).start(args[2], args[3]);
  }

  private Applications(Path properties, Path directory) throws IOException {
    try (var reader = Files.newBufferedReader(properties)) {
      connection.load(reader);
    }
    this.directory = directory;
  }

  private void start(String stateDirectory, String streamsProtocol) {
    var consumers = List.of("classic", "consumer").stream()
        .map(protocol -> Thread.ofPlatform().start(() -> consume(protocol)))
        .toList();
    var counters =
        List.of(count("counter-1", "classic", stateDirectory), count("counter-2", streamsProtocol, stateDirectory));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopping = true;
      counters.forEach(KafkaStreams::close);
      for (var consumer : consumers) {
        try {
          consumer.join();
        } catch (InterruptedException error) {
          throw new IllegalStateException(error);
        }
      }
    }));
  }

  private void consume(String protocol) {
    var group = "java-" + protocol;
    var config = (Properties) connection.clone();
    config.put("group.id", group);
    config.put("group.protocol", protocol);
    config.put("isolation.level", "read_committed");
    config.put("auto.offset.reset", "earliest");
    config.put("auto.commit.interval.ms", 500);
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(EVENTS));
      while (!isStopping) {
        var values = new ArrayList<String>();
        for (var record : consumer.poll(Duration.ofMillis(500))) values.add(record.value());
        Files.write(directory.resolve(group + ".txt"), values, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      }
    } catch (IOException error) {
      throw new IllegalStateException(error);
    }
  }

  /** Counts the events by their last digit, and writes each count as "digit count" to the application's own topic. */
  private KafkaStreams count(String application, String protocol, String stateDirectory) {
    var builder = new StreamsBuilder();
    builder.<String, String>stream(EVENTS)
        .groupBy((key, value) -> value.substring(value.length() - 1))
        .count()
        .toStream()
        .mapValues((digit, count) -> digit + " " + count)
        .to(application);
    var config = (Properties) connection.clone();
    config.put("application.id", application);
    config.put("group.protocol", protocol);
    config.put("processing.guarantee", "exactly_once_v2");
    config.put("state.dir", stateDirectory);
    config.put("default.key.serde", Serdes.StringSerde.class);
    config.put("default.value.serde", Serdes.StringSerde.class);
    // Without a cache every count is written, so a missing or duplicated one is visible.
    config.put("statestore.cache.max.bytes", 0);
    config.put("commit.interval.ms", 500);
    // Streams deletes what it has read from its repartition topic, possibly before the mirror has copied it.
    config.put("repartition.purge.interval.ms", 2000);
    // It does not leave a classic group when it closes, and the promotion waits until the member has expired.
    if (protocol.equals("classic")) config.put("session.timeout.ms", 20_000);
    var streams = new KafkaStreams(builder.build(), config);
    streams.setUncaughtExceptionHandler(error -> {
      error.printStackTrace();
      return StreamThreadExceptionResponse.REPLACE_THREAD;
    });
    streams.start();
    return streams;
  }
}
