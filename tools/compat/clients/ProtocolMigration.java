import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * Moves three consumers to the consumer protocol and back by rolling restart, while a producer writes.
 * Arguments: bootstrap servers, and "range" or "cooperative-sticky".
 */
public class ProtocolMigration {
  static final int PARTITIONS = 6;
  static final Set<String> seen = ConcurrentHashMap.newKeySet();
  static final AtomicInteger received = new AtomicInteger();
  static final AtomicInteger acknowledged = new AtomicInteger();
  static final Map<TopicPartition, Instance> owners = new ConcurrentHashMap<>();
  static volatile boolean isProducing = true;
  static String bootstrap, assignor, name;

  static class Instance extends Thread implements ConsumerRebalanceListener {
    final String protocol;
    volatile boolean isRunning = true;

    Instance(String protocol) {
      this.protocol = protocol;
      start();
    }

    public void run() {
      Map<String, Object> config = new HashMap<>(Map.of(
          "bootstrap.servers", bootstrap, "group.id", name, "group.protocol", protocol, "auto.offset.reset", "earliest"));
      if (protocol.equals("classic")) {
        Class<?> type = assignor.equals("range") ? RangeAssignor.class : CooperativeStickyAssignor.class;
        config.putAll(Map.of("partition.assignment.strategy", type.getName(), "heartbeat.interval.ms", 500));
      }
      try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of(name), this);
        while (isRunning) {
          for (var record : consumer.poll(Duration.ofMillis(100))) {
            received.incrementAndGet();
            seen.add(record.value());
          }
        }
      }
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      for (var partition : partitions) if (owners.put(partition, this) != null) fail(partition + " has two owners");
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      for (var partition : partitions) owners.remove(partition, this);
    }

    void close() throws InterruptedException {
      isRunning = false;
      join();
    }
  }

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      fail(error.toString());
    });
    bootstrap = args[0];
    assignor = args[1];
    name = "java-migration-" + assignor;
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 3))).all().get();
      Thread producer = new Thread(ProtocolMigration::produce);
      producer.start();
      List<Instance> instances = Arrays.asList(new Instance("classic"), new Instance("classic"), new Instance("classic"));
      awaitBalance(instances);
      for (String protocol : List.of("consumer", "classic")) {
        for (int i = 0; i < instances.size(); i++) {
          instances.get(i).close();
          instances.set(i, new Instance(protocol));
          awaitBalance(instances);
        }
        GroupType type = admin.describeConsumerGroups(List.of(name)).all().get().get(name).type();
        if (!type.toString().equalsIgnoreCase(protocol)) fail("the group type is " + type + " instead of " + protocol);
      }
      isProducing = false;
      producer.join();
      await("all records are consumed", () -> seen.size() == acknowledged.get());
      for (Instance instance : instances) instance.close();
    }
    System.out.println(seen.size() + " records, none lost, " + (received.get() - seen.size()) + " received twice");
  }

  static void produce() {
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "linger.ms", 50);
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; isProducing; i++) {
        producer.send(new ProducerRecord<>(name, i % PARTITIONS, null, "record " + i), (metadata, error) -> {
          if (error != null) fail(error.toString());
          acknowledged.incrementAndGet();
        });
        if (i % 20 == 0) Thread.sleep(20);
      }
    } catch (InterruptedException error) {
      throw new IllegalStateException(error);
    }
  }

  static void awaitBalance(List<Instance> instances) throws Exception {
    int share = PARTITIONS / instances.size();
    await("each instance has its share",
        () -> instances.stream().allMatch(instance -> Collections.frequency(owners.values(), instance) == share));
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!condition.call()) {
      if (System.nanoTime() > deadline) fail("timed out waiting until " + what);
      Thread.sleep(50);
    }
  }

  static void fail(String message) {
    System.err.println(message);
    Runtime.getRuntime().halt(1);
  }
}
