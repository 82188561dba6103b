import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A group with group.protocol=consumer whose members join and leave while records are sent. Each commits before it
 * releases a partition, so each record must arrive exactly once.
 * Usage: java -cp 'jars/*' ConsumerProtocol.java bootstrap-servers
 */
public class ConsumerProtocol {
  private static final String GROUP = "java-protocol";
  private static final String TOPIC = "java-protocol-1";
  private static final String LATER_TOPIC = "java-protocol-2";
  private static final String PATTERN = "java-protocol-[0-9]";
  private static final int PARTITIONS = 6;
  private static final long TIMEOUT_MS = 45_000;

  private final String bootstrap;
  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private final List<Member> members = new ArrayList<>();
  private final Map<TopicPartition, Member> owners = new HashMap<>();
  /** Delivery count of each record. */
  private final Map<String, Integer> received = new HashMap<>();
  private final Set<String> sent = new TreeSet<>();
  private final Set<String> topics = new TreeSet<>();

  public static void main(String[] args) throws Exception {
    Map<String, Object> cluster = Map.of("bootstrap.servers", args[0]);
    try (Admin admin = Admin.create(cluster);
        var producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer())) {
      new ConsumerProtocol(args[0], admin, producer).run();
    }
  }

  private ConsumerProtocol(String bootstrap, Admin admin, KafkaProducer<String, String> producer) {
    this.bootstrap = bootstrap;
    this.admin = admin;
    this.producer = producer;
  }

  private void run() throws Exception {
    Member first = join(Map.of("metadata.max.age.ms", 500)).matchInClient();
    pollUntil("a member has joined before any topic matches", () -> first.consumer.groupMetadata().generationId() > 0);
    create(TOPIC);
    pollUntil("one member has all partitions", () -> first.owned() == PARTITIONS);
    Member second = join(Map.of("group.remote.assignor", "range")).matchInBroker();
    Member third = join(Map.of("group.instance.id", "third")).matchInBroker();
    pollUntil("three members share the partitions", () -> members.stream().allMatch(member -> member.owned() == PARTITIONS / 3));
    first.leave();
    pollUntil("two members share the partitions", () -> second.owned() == PARTITIONS / 2 && third.owned() == PARTITIONS / 2);
    create(LATER_TOPIC);
    pollUntil("the new topic is read, too", () -> second.owned() == PARTITIONS && third.owned() == PARTITIONS);
    producer.flush();
    Set<String> all = Set.copyOf(sent);
    pollUntil("all records have come", () -> received.keySet().containsAll(all));
    for (Member member : List.copyOf(members)) member.leave();
    List<String> again = received.keySet().stream().filter(value -> received.get(value) > 1).toList();
    if (!again.isEmpty()) throw new IllegalStateException("came more than once: " + again);
  }

  private void create(String topic) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all().get();
    topics.add(topic);
  }

  private Member join(Map<String, Object> config) {
    Member member = new Member(config);
    members.add(member);
    return member;
  }

  /** Keeps all members polling while records are sent. */
  private void pollUntil(String what, BooleanSupplier condition) {
    long deadlineMs = System.currentTimeMillis() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      if (System.currentTimeMillis() > deadlineMs) throw new IllegalStateException("timed out waiting until " + what + ": " + owners);
      for (String topic : topics) send(topic);
      for (Member member : members) member.poll();
    }
  }

  private void send(String topic) {
    String value = topic + " " + sent.size();
    sent.add(value);
    producer.send(new ProducerRecord<>(topic, value, value));
  }

  private class Member implements ConsumerRebalanceListener {
    private final KafkaConsumer<String, String> consumer;

    Member(Map<String, Object> config) {
      Map<String, Object> all = new HashMap<>(config);
      all.putAll(Map.of("bootstrap.servers", bootstrap, "group.id", GROUP, "group.protocol", "consumer"));
      all.putAll(Map.of("enable.auto.commit", false, "auto.offset.reset", "earliest"));
      consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    Member matchInClient() {
      consumer.subscribe(Pattern.compile(PATTERN), this);
      return this;
    }

    Member matchInBroker() {
      consumer.subscribe(new SubscriptionPattern(PATTERN), this);
      return this;
    }

    long owned() {
      return owners.values().stream().filter(owner -> owner == this).count();
    }

    void poll() {
      consumer.poll(Duration.ofMillis(20)).forEach(record -> received.merge(record.value(), 1, Integer::sum));
    }

    void leave() {
      members.remove(this);
      consumer.close();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      for (TopicPartition partition : partitions) {
        if (owners.put(partition, this) != null) throw new IllegalStateException(partition + " has two owners");
      }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      consumer.commitSync();
      owners.keySet().removeAll(partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      throw new IllegalStateException("lost without a reason: " + partitions);
    }
  }
}
