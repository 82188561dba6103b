import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Kafka Connect connectors: a source that writes a file's lines to a topic, and a sink that does the reverse. */
public class FileConnectors {
  private static final ConfigDef SETTINGS =
      new ConfigDef().define("file", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "the file");

  /** Slow enough to leave time for a kill. */
  public static class Source extends SourceConnector {
    private Map<String, String> settings;

    @Override
    public void start(Map<String, String> settings) {
      this.settings = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
      return Reader.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int max) {
      return List.of(settings);
    }

    @Override
    public void stop() {}

    @Override
    public ConfigDef config() {
      return SETTINGS;
    }

    @Override
    public String version() {
      return "1";
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
      return ExactlyOnceSupport.SUPPORTED;
    }
  }

  public static class Reader extends SourceTask {
    private static final int LINES_PER_POLL = 20;
    private static final int POLL_MS = 50;
    private static final String NEXT = "next line";

    private Map<String, String> file;
    private String topic;
    private List<String> lines;
    private int next;

    @Override
    public void start(Map<String, String> settings) {
      file = Map.of("file", settings.get("file"));
      topic = settings.get("topic");
      try {
        lines = Files.readAllLines(Path.of(settings.get("file")));
      } catch (IOException error) {
        throw new ConnectException(error);
      }
      var offset = context.offsetStorageReader().offset(file);
      next = offset == null ? 0 : ((Number) offset.get(NEXT)).intValue();
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
      Thread.sleep(POLL_MS);
      if (next == lines.size()) return null;
      int first = next;
      next = Math.min(lines.size(), first + LINES_PER_POLL);
      return IntStream.range(first, next).mapToObj(this::record).toList();
    }

    private SourceRecord record(int line) {
      return new SourceRecord(file, Map.of(NEXT, line + 1), topic, Schema.STRING_SCHEMA, lines.get(line));
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
      return "1";
    }
  }

  public static class Sink extends SinkConnector {
    private Map<String, String> settings;

    @Override
    public void start(Map<String, String> settings) {
      this.settings = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
      return Writer.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int max) {
      return List.of(settings);
    }

    @Override
    public void stop() {}

    @Override
    public ConfigDef config() {
      return SETTINGS;
    }

    @Override
    public String version() {
      return "1";
    }
  }

  public static class Writer extends SinkTask {
    private Path file;

    @Override
    public void start(Map<String, String> settings) {
      file = Path.of(settings.get("file"));
    }

    @Override
    public void put(Collection<SinkRecord> records) {
      var lines = records.stream().map((record) -> (String) record.value()).toList();
      try {
        Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException error) {
        throw new ConnectException(error);
      }
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
      return "1";
    }
  }
}
