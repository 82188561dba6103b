import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Commits transactions on several clusters in turn. Prints "begins" and the cluster's name before a turn, and "ends",
 * name, producers, transactions, seconds and the median latency in ms after it.
 *
 * java -cp 'jars/*' TransactionLoad.java topic records recordBytes producers,... seconds rounds warm-up-seconds name=bootstrap-servers ...
 */
public class TransactionLoad {
  private record Load(String topic, int records, byte[] value) {}

  private record Turn(int transactions, double seconds, long[] nanos) {}

  public static void main(String[] args) throws Exception {
    Load load = new Load(args[0], Integer.parseInt(args[1]), new byte[Integer.parseInt(args[2])]);
    Arrays.fill(load.value, (byte) 'x');
    double seconds = Double.parseDouble(args[4]);
    int rounds = Integer.parseInt(args[5]);
    double warmUpSeconds = Double.parseDouble(args[6]);
    List<String> clusters = new ArrayList<>(Arrays.asList(args).subList(7, args.length));
    for (String count : args[3].split(",")) {
      int producers = Integer.parseInt(count);
      Map<String, List<KafkaProducer<byte[], byte[]>>> open = new java.util.HashMap<>();
      for (String cluster : clusters) open.put(cluster, producers(cluster, producers));
      // Round 0 warms up both JIT compilers and is not measured.
      for (int round = 0; round <= rounds; round++) {
        for (String cluster : clusters) {
          String name = cluster.substring(0, cluster.indexOf('='));
          if (round > 0) System.out.println("begins " + name);
          Turn turn = run(open.get(cluster), load, round == 0 ? warmUpSeconds : seconds);
          if (round > 0) print(name, producers, turn);
        }
        // Reverse the order in each round.
        java.util.Collections.reverse(clusters);
      }
      for (var each : open.values()) each.forEach(KafkaProducer::close);
    }
  }

  private static List<KafkaProducer<byte[], byte[]>> producers(String cluster, int count) {
    String servers = cluster.substring(cluster.indexOf('=') + 1);
    List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    for (int index = 0; index < count; index++) {
      Map<String, Object> settings = Map.of("bootstrap.servers", servers, "transactional.id", "load-" + count + "-" + index);
      var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
      producer.initTransactions();
      producers.add(producer);
    }
    return producers;
  }

  private static Turn run(List<KafkaProducer<byte[], byte[]>> producers, Load load, double forSeconds) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(producers.size());
    long startNanos = System.nanoTime();
    List<Future<List<Long>>> running = new ArrayList<>();
    for (var producer : producers) running.add(threads.submit(() -> commit(producer, load, startNanos + (long) (forSeconds * 1e9))));
    List<Long> nanos = new ArrayList<>();
    for (var each : running) nanos.addAll(each.get());
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    threads.shutdown();
    return new Turn(nanos.size(), seconds, nanos.stream().mapToLong(Long::longValue).sorted().toArray());
  }

  /** Commits transactions sequentially and returns their latencies. */
  private static List<Long> commit(KafkaProducer<byte[], byte[]> producer, Load load, long endNanos) {
    List<Long> nanos = new ArrayList<>();
    for (long begun; (begun = System.nanoTime()) < endNanos; ) {
      producer.beginTransaction();
      for (int record = 0; record < load.records; record++) producer.send(new ProducerRecord<>(load.topic, load.value));
      producer.commitTransaction();
      nanos.add(System.nanoTime() - begun);
    }
    return nanos;
  }

  private static void print(String name, int producers, Turn turn) {
    double medianMs = turn.nanos[turn.nanos.length / 2] / 1e6;
    System.out.printf(java.util.Locale.ROOT, "ends %s %d %d %.3f %.2f%n", name, producers, turn.transactions, turn.seconds, medianMs);
  }
}
