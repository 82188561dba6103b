import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Tests the class in docs/testing/testcontainers.md. */
class ChronikContainerTest {
  @Test
  void aProducerReachesTheAdvertisedPort() throws Exception {
    try (var chronik = new ChronikContainer("chronik")) {
      chronik.start();
      Map<String, Object> settings = Map.of("bootstrap.servers", chronik.getBootstrapServers());
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        assertEquals(0, producer.send(new ProducerRecord<>("orders", "tea")).get().offset());
      }
    }
  }
}
