import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Fills a cluster with topics of many kinds, or dumps its contents.
 *
 * <pre>
 * java -cp 'jars/*' KafkaContents.java bootstrap-servers fill 2000       this many records in each topic
 * java -cp 'jars/*' KafkaContents.java bootstrap-servers dump file.txt   topics, records, and committed offsets
 * </pre>
 */
public class KafkaContents {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  private static final String COMPACTED = "compacted";
  private static final int COMPACTED_RECORDS = 40;
  private static final int KEYS = 4;
  private static final int TRANSACTIONS = 8;
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long WAIT_MS = 120_000;
  /** A fixed time in the past, so that the contents are reproducible. */
  private static final long FIRST_TIMESTAMP = 1_700_000_000_000L;

  private final String bootstrap;

  /** Prints other threads' errors, which Java hides in source-file mode. */
  public static void main(String[] args) {
    try {
      KafkaContents contents = new KafkaContents(args[0]);
      if (args[1].equals("fill")) contents.fill(Integer.parseInt(args[2]));
      else contents.dump(args[2]);
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
  }

  private KafkaContents(String bootstrap) {
    this.bootstrap = bootstrap;
  }

  private void fill(int records) throws Exception {
    try (Admin admin = Admin.create(settings())) {
      createTopics(admin);
      for (String codec : CODECS) writePlain(codec, records);
      writeCompacted();
      writeTransactions();
      try (var producer = producer()) {
        for (int i = 0; i < records; i++) producer.send(record("cut", 0, i, bytes("key " + i), bytes("value " + i)));
      }
      admin.deleteRecords(Map.of(new TopicPartition("cut", 0), RecordsToDelete.beforeOffset(records / 3))).all().get();
      for (String group : List.of("classic", "consumer")) commitOffsets(group, records / 2);
      setMetadata(admin);
      leaveTransactionOpen();
    }
  }

  private void createTopics(Admin admin) throws Exception {
    List<NewTopic> topics = new ArrayList<>();
    Map<String, String> kept = Map.of("retention.ms", "-1");
    for (String codec : CODECS) topics.add(new NewTopic("plain-" + codec, 2, (short) 1).configs(kept));
    topics.add(new NewTopic("transactions", 1, (short) 1).configs(Map.of("retention.ms", "-1", "preallocate", "true")));
    topics.add(new NewTopic("cut", 1, (short) 1).configs(kept));
    topics.add(new NewTopic("empty", 1, (short) 1));
    topics.add(new NewTopic("deleted", 1, (short) 1));
    topics.add(new NewTopic(COMPACTED, 1, (short) 1).configs(Map.of(
        "cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01")));
    admin.createTopics(topics).all().get();
    admin.deleteTopics(List.of("deleted")).all().get();
  }

  private void writePlain(String codec, int records) {
    try (var producer = producer("compression.type", codec, "linger.ms", 5)) {
      for (int i = 0; i < records; i++) {
        byte[] value = i % 11 == 0 ? null : bytes(codec + " " + i);
        var record = record("plain-" + codec, i % 2, i, i % 7 == 0 ? null : bytes("key " + i), value);
        if (i % 3 == 0) record.headers().add("number", bytes(String.valueOf(i))).add("nothing", null);
        producer.send(record);
      }
    }
  }

  /** Writes half of the records to their own segment and waits for compaction, which leaves offset gaps. */
  private void writeCompacted() throws Exception {
    try (var producer = producer("batch.size", 200)) {
      for (int i = 0; i < 2 * COMPACTED_RECORDS; i++) {
        if (i == COMPACTED_RECORDS) producer.flush();
        // A timestamp jump forces the second half into a new segment.
        int at = i < COMPACTED_RECORDS ? i : i + 10_000;
        producer.send(record(COMPACTED, 0, at, bytes("key " + i % KEYS), i % 9 == 0 ? null : bytes("value " + i)));
      }
    }
    long deadline = System.currentTimeMillis() + WAIT_MS;
    while (read("read_uncommitted", List.of(new TopicPartition(COMPACTED, 0))).size() > COMPACTED_RECORDS + KEYS) {
      if (System.currentTimeMillis() > deadline) throw new IllegalStateException("Kafka has not compacted the log");
      Thread.sleep(500);
    }
  }

  private void writeTransactions() {
    try (var producer = producer("transactional.id", "copies")) {
      producer.initTransactions();
      for (int transaction = 0; transaction < TRANSACTIONS; transaction++) {
        producer.beginTransaction();
        boolean aborts = transaction % 4 == 3;
        for (int i = 0; i < 3; i++) {
          producer.send(record("transactions", 0, i, null, bytes((aborts ? "aborted " : "committed ") + transaction)));
        }
        producer.flush();
        if (aborts) producer.abortTransaction();
        else producer.commitTransaction();
      }
    }
  }

  private void leaveTransactionOpen() throws Exception {
    var producer = producer("transactional.id", "open", "transaction.timeout.ms", 600_000);
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(record("transactions", 0, 0, null, bytes("open"))).get();
    Runtime.getRuntime().halt(0);
  }

  /** A group for each protocol. */
  private void commitOffsets(String protocol, int records) {
    Map<String, Object> settings = settings("group.id", "group-" + protocol, "group.protocol", protocol,
        "auto.offset.reset", "earliest", "enable.auto.commit", false);
    try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of("plain-none"));
      long deadline = System.currentTimeMillis() + WAIT_MS;
      for (int count = 0; count < records; count += consumer.poll(POLL).count()) {
        if (System.currentTimeMillis() > deadline) throw new IllegalStateException("nothing comes from plain-none");
      }
      consumer.commitSync();
    }
  }

  private void setMetadata(Admin admin) throws Exception {
    var retention = new AlterConfigOp(new ConfigEntry("log.retention.ms", "86400000"), AlterConfigOp.OpType.SET);
    var interval = new AlterConfigOp(new ConfigEntry("interval.ms", "10000"), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(
        new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(retention),
        new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "clients"), List.of(interval))).all().get();
    var alice = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", alice, "alice-secret"))).all().get();
    var rate = new ClientQuotaAlteration.Op("producer_byte_rate", 1_000_000.0);
    admin.alterClientQuotas(List.of(
        new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "alice")), List.of(rate)))).all().get();
  }

  private void dump(String file) throws Exception {
    try (var out = new PrintWriter(file, StandardCharsets.UTF_8); Admin admin = Admin.create(settings())) {
      var names = new TreeSet<>(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
      var partitions = new ArrayList<TopicPartition>();
      for (var topic : new TreeMap<>(admin.describeTopics(names).allTopicNames().get()).values()) {
        out.println("topic " + topic.name() + " " + topic.topicId() + " " + topic.partitions().size());
        if (topic.isInternal()) continue;
        for (var partition : topic.partitions()) partitions.add(new TopicPartition(topic.name(), partition.partition()));
      }
      for (String isolation : List.of("read_uncommitted", "read_committed")) {
        for (String line : read(isolation, partitions)) out.println(isolation + " " + line);
      }
      for (var group : new TreeMap<>(groupsOf(admin)).entrySet()) out.println("group " + group);
    }
  }

  private Map<String, Object> groupsOf(Admin admin) throws Exception {
    Map<String, Object> groups = new HashMap<>();
    for (var group : admin.listGroups().all().get()) {
      if (group.protocol().equals("share")) continue;
      var offsets = admin.listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata().get();
      Map<String, Object> sorted = new TreeMap<>();
      offsets.forEach((partition, offset) -> sorted.put(partition.toString(), offset));
      groups.put(group.groupId(), sorted);
    }
    return groups;
  }

  /** Dumps each partition's offset range and records; for compacted topics, only each key's last record. */
  private List<String> read(String isolation, List<TopicPartition> partitions) {
    Map<String, Object> settings = settings("isolation.level", isolation);
    var lines = new TreeMap<String, List<String>>();
    var latest = new TreeMap<String, String>();
    try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      var starts = consumer.beginningOffsets(partitions);
      for (var partition : partitions) {
        var range = partition + " from " + starts.get(partition) + " to " + ends.get(partition);
        lines.put(partition.toString(), new ArrayList<>(List.of(range)));
      }
      long deadline = System.currentTimeMillis() + WAIT_MS;
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        if (System.currentTimeMillis() > deadline) throw new IllegalStateException("the records do not end");
        for (var record : consumer.poll(POLL)) {
          String line = lineOf(record);
          boolean isState = record.topic().equals(COMPACTED) && partitions.size() > 1;
          if (isState) latest.put(Arrays.toString(record.key()), line);
          else lines.get(record.topic() + "-" + record.partition()).add(line);
        }
      }
    }
    var all = new ArrayList<String>();
    lines.values().forEach(all::addAll);
    all.addAll(latest.values());
    // The range line is not a record, so the caller must not count it.
    return partitions.size() > 1 ? all : all.subList(1, all.size());
  }

  private static String lineOf(ConsumerRecord<byte[], byte[]> record) {
    var line = new StringBuilder(record.topic() + "-" + record.partition() + " " + record.offset());
    line.append(" " + record.timestamp() + " " + record.timestampType() + " " + text(record.key()) + " = " + text(record.value()));
    record.headers().forEach(header -> line.append(" " + header.key() + ":" + text(header.value())));
    return line.toString();
  }

  private static String text(byte[] bytes) {
    return bytes == null ? "null" : "'" + new String(bytes, StandardCharsets.UTF_8) + "'";
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static ProducerRecord<byte[], byte[]> record(String topic, int partition, int at, byte[] key, byte[] value) {
    return new ProducerRecord<>(topic, partition, FIRST_TIMESTAMP + at, key, value);
  }

  private KafkaProducer<byte[], byte[]> producer(Object... more) {
    return new KafkaProducer<>(settings(more), new ByteArraySerializer(), new ByteArraySerializer());
  }

  private Map<String, Object> settings(Object... more) {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
    for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
    return settings;
  }
}
