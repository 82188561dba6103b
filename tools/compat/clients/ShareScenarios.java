import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Tests KafkaShareConsumer. The scenarios mostly wait, so they run concurrently, each with its own topic and group.
 * A delivery is written as offset/count, where count is the delivery count.
 * Usage: java -cp 'jars/*' ShareScenarios.java bootstrap-servers
 */
public class ShareScenarios {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int SHORT_LOCK_MS = 6000;
  private static final String EXPLICIT = "share.acknowledgement.mode=explicit";
  private static final String RECORD_LIMIT = "share.acquire.mode=record_limit";
  private static final String LOCK = "share.record.lock.duration.ms=";

  private static String bootstrap;
  private static Admin admin;

  /** The name of both the topic and the group. */
  private final String name = "compat-java-" + UUID.randomUUID();
  private final TopicPartition partition = new TopicPartition(name, 0);
  private final List<AutoCloseable> clients = new ArrayList<>();
  private KafkaProducer<String, String> producer;

  private interface Scenario {
    void run(ShareScenarios context) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    bootstrap = args[0];
    admin = Admin.create(settings());
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    scenarios.put("implicit acknowledgement", ShareScenarios::implicit);
    scenarios.put("explicit acknowledgement", ShareScenarios::explicit);
    scenarios.put("commitAsync", ShareScenarios::commitAsync);
    scenarios.put("latest", ShareScenarios::latest);
    scenarios.put("by_duration", ShareScenarios::byDuration);
    scenarios.put("renew", ShareScenarios::renew);
    scenarios.put("renew disabled", ShareScenarios::renewDisabled);
    scenarios.put("batch_optimized", ShareScenarios::batchOptimized);
    scenarios.put("record_limit", ShareScenarios::recordLimit);
    scenarios.put("lock expiry", ShareScenarios::lockExpiry);
    scenarios.put("delivery limit", ShareScenarios::deliveryLimit);
    scenarios.put("dead letters", context -> context.deadLetters(false));
    scenarios.put("dead letters with a copy", context -> context.deadLetters(true));
    scenarios.put("read_committed", context -> context.transactions("read_committed", "0/1 5/1"));
    scenarios.put("read_uncommitted", context -> context.transactions("read_uncommitted", "0/1 2/1 3/1 5/1"));
    scenarios.put("deleted records", ShareScenarios::deletedRecords);
    scenarios.put("close", ShareScenarios::close);
    scenarios.put("the id of a consumer group", ShareScenarios::consumerGroupId);

    ExecutorService threads = Executors.newCachedThreadPool();
    Map<String, Future<?>> results = new LinkedHashMap<>();
    scenarios.forEach((title, scenario) -> results.put(title, threads.submit(() -> new ShareScenarios().run(scenario))));
    int failed = 0;
    for (var result : results.entrySet()) {
      try {
        result.getValue().get();
      } catch (ExecutionException error) {
        failed++;
        System.out.println(result.getKey() + ": " + error.getCause());
      }
    }
    System.out.println((results.size() - failed) + " of " + results.size() + " scenarios passed");
    System.exit(failed == 0 ? 0 : 1);
  }

  private Void run(Scenario scenario) throws Exception {
    try {
      createTopic(name, Map.of());
      configure("share.auto.offset.reset=earliest");
      producer = producer();
      scenario.run(this);
      return null;
    } finally {
      for (var client : clients) client.close();
    }
  }

  private void implicit() throws Exception {
    send(3);
    var consumer = consumer();
    var record = poll(consumer).iterator().next();
    same("record", record.key() + " " + record.value() + " " + headers(record), "key 0 value 0 {from=java}");
    same("lock duration", consumer.acquisitionLockTimeoutMs(), Optional.of(30_000));
    same("commit", commit(consumer), "ok");
    awaitLag(0);
    send(2);
    same("deliveries", deliveries(poll(consumer)), "3/1 4/1");
    consumer.poll(POLL);
    awaitLag(0);
  }

  private void explicit() throws Exception {
    send(4);
    var consumer = consumer(EXPLICIT);
    var types = List.of(ACCEPT, RELEASE, REJECT, ACCEPT);
    same("deliveries", receive(consumer, 4, offset -> types.get(offset)), "0/1 1/1 2/1 3/1");
    awaitLag(1);
    same("redeliveries", receive(consumer, 1, offset -> ACCEPT), "1/2");
    awaitLag(0);
  }

  private void commitAsync() throws Exception {
    send(3);
    var consumer = consumer(EXPLICIT);
    var confirmed = new TreeSet<Long>();
    consumer.setAcknowledgementCommitCallback((offsets, error) -> {
      if (error == null) offsets.values().forEach(confirmed::addAll);
    });
    poll(consumer).forEach(consumer::acknowledge);
    consumer.commitAsync();
    await("confirmed offsets", "[0, 1, 2]", () -> {
      same("redeliveries", deliveries(consumer.poll(POLL)), "");
      return confirmed.toString();
    });
    awaitLag(0);
  }

  private void latest() throws Exception {
    configure("share.auto.offset.reset=latest");
    send(3);
    var consumer = consumer();
    await("a record arrives", true, () -> {
      send(1);
      var records = consumer.poll(POLL);
      for (var record : records) same("offset " + record.offset() + " is new", record.offset() >= 3, true);
      return !records.isEmpty();
    });
  }

  private void byDuration() throws Exception {
    configure("share.auto.offset.reset=by_duration:PT1H");
    long twoHoursAgo = System.currentTimeMillis() - Duration.ofHours(2).toMillis();
    producer.send(new ProducerRecord<>(name, 0, twoHoursAgo, "old", "old")).get();
    send(2);
    same("deliveries", deliveries(poll(consumer())), "1/1 2/1");
  }

  private void renew() throws Exception {
    configure(LOCK + SHORT_LOCK_MS);
    send(1);
    var consumer = consumer(EXPLICIT);
    same("delivery", receive(consumer, 1, offset -> RENEW), "0/1");
    same("lock duration", consumer.acquisitionLockTimeoutMs(), Optional.of(SHORT_LOCK_MS));
    // The client returns a renewed record from the next poll.
    for (long end = System.currentTimeMillis() + 2 * SHORT_LOCK_MS; System.currentTimeMillis() < end; ) {
      Thread.sleep(500);
      same("renewed delivery", receive(consumer, 1, offset -> RENEW), "0/1");
    }
    same("last delivery", receive(consumer, 1, offset -> ACCEPT), "0/1");
    awaitLag(0);
  }

  private void renewDisabled() throws Exception {
    configure("share.renew.acknowledge.enable=false");
    send(1);
    var consumer = consumer(EXPLICIT);
    poll(consumer).forEach(record -> consumer.acknowledge(record, RENEW));
    same("commit", commit(consumer), "InvalidRecordStateException");
  }

  private void batchOptimized() throws Exception {
    send(5);
    same("the whole batch", deliveries(poll(consumer("max.poll.records=2"))), "0/1 1/1 2/1 3/1 4/1");
  }

  private void recordLimit() throws Exception {
    configure(LOCK + 60_000);
    send(5);
    var first = consumer(RECORD_LIMIT, "max.poll.records=2");
    same("first member", deliveries(poll(first)), "0/1 1/1");
    var second = consumer(RECORD_LIMIT, "max.poll.records=2");
    same("second member", deliveries(poll(second)), "2/1 3/1");
    same("commit", commit(second), "ok");
    same("first member", deliveries(poll(first)), "4/1");
    same("commit", commit(first), "ok");
    awaitLag(0);
  }

  private void lockExpiry() throws Exception {
    configure(LOCK + SHORT_LOCK_MS);
    send(2);
    var slow = consumer(EXPLICIT);
    var held = poll(slow);
    var other = consumer(EXPLICIT);
    same("redeliveries", receive(other, 2, offset -> ACCEPT), "0/2 1/2");
    send(1);
    same("next delivery", receive(other, 1, offset -> RELEASE), "2/1");
    held.forEach(slow::acknowledge);
    // Offsets below the start offset are ignored.
    same("late commit", commit(slow), "ok");
    same("redelivery", deliveries(held = poll(slow)), "2/2");
    same("redelivery", deliveries(poll(other)), "2/3");
    held.forEach(slow::acknowledge);
    same("commit of another member's record", commit(slow), "InvalidRecordStateException");
  }

  private void deliveryLimit() throws Exception {
    send(1);
    var consumer = consumer(EXPLICIT);
    same("deliveries", receive(consumer, 5, offset -> RELEASE), "0/1 0/2 0/3 0/4 0/5");
    awaitLag(0);
    send(1);
    same("next delivery", receive(consumer, 1, offset -> ACCEPT), "1/1");
  }

  private void deadLetters(boolean copies) throws Exception {
    String topic = "dlq." + name;
    createTopic(topic, Map.of("errors.deadletterqueue.group.enable", "true"));
    configure(
        "errors.deadletterqueue.topic.name=" + topic,
        "errors.deadletterqueue.copy.record.enable=" + copies,
        "share.delivery.count.limit=2");
    send(3);
    var consumer = consumer(EXPLICIT);
    var types = List.of(ACCEPT, REJECT, RELEASE);
    same("deliveries", receive(consumer, 4, offset -> types.get(offset)), "0/1 1/1 2/1 2/2");
    var reader = new KafkaConsumer<>(settings("auto.offset.reset=earliest"), new StringDeserializer(), new StringDeserializer());
    clients.add(reader);
    reader.assign(List.of(new TopicPartition(topic, 0)));
    var letters = new TreeSet<String>();
    await("dead letters", 2, () -> {
      for (var record : reader.poll(POLL)) {
        String letter = record.key() + " " + record.value() + " " + headers(record);
        letters.add(letter.replace(name, "NAME").replace("__dlq.errors.", ""));
      }
      return letters.size();
    });
    String headers = " {delivery.count=%d, group=NAME, message=%s, offset=%d, partition=0, topic=NAME}";
    var expected = List.of(
        (copies ? "key 1 value 1" : "null null") + headers.formatted(1, "Offset rejected by client.", 1),
        (copies ? "key 2 value 2" : "null null") + headers.formatted(2, "Offset delivery count exceeded the threshold.", 2));
    same("dead letters", List.copyOf(letters), expected);
    awaitLag(0);
  }

  private void transactions(String isolation, String expected) throws Exception {
    configure("share.isolation.level=" + isolation);
    producer = producer("transactional.id=" + name);
    producer.initTransactions();
    for (int records : List.of(1, 2, 1)) {
      producer.beginTransaction();
      send(records);
      if (records == 1) producer.commitTransaction();
      else producer.abortTransaction();
    }
    var consumer = consumer(EXPLICIT);
    same("deliveries", receive(consumer, expected.split(" ").length, offset -> ACCEPT), expected);
    // The last marker counts as lag until the consumer has fetched it.
    await("lag", 0L, () -> {
      same("further deliveries", deliveries(consumer.poll(POLL)), "");
      return lag();
    });
  }

  private void deletedRecords() throws Exception {
    send(2);
    var consumer = consumer(EXPLICIT);
    same("deliveries", receive(consumer, 2, offset -> RELEASE), "0/1 1/1");
    send(3);
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2))).all().get();
    same("remaining deliveries", receive(consumer, 3, offset -> ACCEPT), "2/1 3/1 4/1");
    awaitLag(0);
  }

  /** Closing commits explicit acknowledgements and releases the other records before their locks expire. */
  private void close() throws Exception {
    configure(LOCK + 60_000);
    send(3);
    var explicit = consumer(EXPLICIT);
    explicit.acknowledge(poll(explicit).iterator().next());
    long closedAt = System.currentTimeMillis();
    explicit.close();
    var implicit = consumer();
    same("deliveries after the first close", deliveries(poll(implicit)), "1/2 2/2");
    implicit.close();
    var last = consumer(EXPLICIT);
    same("deliveries after the second close", receive(last, 2, offset -> ACCEPT), "1/3 2/3");
    same("no lock has expired", System.currentTimeMillis() - closedAt < 60_000, true);
    last.close();
    await("group state", "Empty", () -> admin.describeShareGroups(List.of(name)).all().get().get(name).groupState().toString());
  }

  private void consumerGroupId() throws Exception {
    admin.alterConsumerGroupOffsets(name, Map.of(partition, new OffsetAndMetadata(0))).all().get();
    try {
      poll(consumer());
      throw new IllegalStateException("the share consumer received records");
    } catch (org.apache.kafka.common.KafkaException error) {
      same("error", error.getClass(), GroupIdNotFoundException.class);
    }
  }

  private static Map<String, Object> settings(String... settings) {
    Map<String, Object> all = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
    for (String setting : settings) all.put(setting.split("=")[0], setting.split("=")[1]);
    return all;
  }

  private static void createTopic(String topic, Map<String, String> configs) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(configs))).all().get();
    admin.listOffsets(Map.of(new TopicPartition(topic, 0), OffsetSpec.latest())).all().get();
  }

  /** Sets group configurations, each given as name=value. */
  private void configure(String... settings) throws Exception {
    List<AlterConfigOp> changes = Arrays.stream(settings)
        .map(setting -> new AlterConfigOp(new ConfigEntry(setting.split("=")[0], setting.split("=")[1]), AlterConfigOp.OpType.SET))
        .toList();
    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes)).all().get();
  }

  private KafkaProducer<String, String> producer(String... extra) {
    var settings = settings(extra);
    settings.put("linger.ms", 10_000);
    var created = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    clients.add(created);
    return created;
  }

  /** Sends one batch. */
  private void send(int count) throws Exception {
    var results = LongStream.range(0, count).mapToObj(index -> {
      var record = new ProducerRecord<>(name, 0, "key " + index, "value " + index);
      record.headers().add("from", "java".getBytes(StandardCharsets.UTF_8));
      return producer.send(record);
    }).toList();
    producer.flush();
    for (var result : results) result.get();
  }

  private ShareConsumer<String, String> consumer(String... extra) {
    var settings = settings(extra);
    settings.put("group.id", name);
    var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    clients.add(consumer);
    consumer.subscribe(List.of(name));
    return consumer;
  }

  /** Returns the first records that arrive. One long poll leaves no fetch in flight that could acquire more. */
  private static ConsumerRecords<String, String> poll(ShareConsumer<String, String> consumer) {
    var records = consumer.poll(WAIT);
    same("records arrive", !records.isEmpty(), true);
    return records;
  }

  /** Acknowledges and commits at least `count` deliveries, and returns them. */
  private static String receive(ShareConsumer<String, String> consumer, int count, Function<Integer, AcknowledgeType> type) {
    List<ConsumerRecord<String, String>> received = new ArrayList<>();
    while (received.size() < count) {
      for (var record : poll(consumer)) {
        received.add(record);
        consumer.acknowledge(record, type.apply((int) record.offset()));
      }
      same("commit", commit(consumer), "ok");
    }
    return deliveries(received);
  }

  /** Returns "ok" or the name of the partition's error. */
  private static String commit(ShareConsumer<String, String> consumer) {
    var results = List.copyOf(consumer.commitSync(WAIT).values());
    same("committed partitions", results.size(), 1);
    return results.get(0).map(error -> error.getClass().getSimpleName()).orElse("ok");
  }

  private static String deliveries(Iterable<ConsumerRecord<String, String>> records) {
    var text = new StringJoiner(" ");
    for (var record : records) text.add(record.offset() + "/" + record.deliveryCount().orElseThrow());
    return text.toString();
  }

  private static Map<String, String> headers(ConsumerRecord<String, String> record) {
    Map<String, String> headers = new TreeMap<>();
    for (var header : record.headers()) headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8));
    return headers;
  }

  /** Unlike the lag, the start offset that Apache Kafka reports can be one acknowledgement behind. */
  private long lag() throws Exception {
    var offsets = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec())).all().get();
    var info = offsets.get(name).get(partition);
    return info == null ? -1 : info.lag().orElse(-1L);
  }

  private void awaitLag(long expected) throws Exception {
    await("lag", expected, this::lag);
  }

  private static void await(String what, Object expected, Callable<Object> actual) throws Exception {
    long deadline = System.nanoTime() + WAIT.toNanos();
    for (Object value; !(value = actual.call()).equals(expected); Thread.sleep(POLL.toMillis())) {
      if (System.nanoTime() > deadline) same(what, value, expected);
    }
  }

  private static void same(String what, Object actual, Object expected) {
    if (!Objects.equals(actual, expected)) throw new IllegalStateException(what + ": " + actual + " instead of " + expected);
  }
}
