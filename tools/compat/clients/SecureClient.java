import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces and consumes one record with the Java clients per input line. secure_client.py documents the format. */
public class SecureClient {
    private static final int MS_MAX = 10_000;
    private static final String MODULES = "org.apache.kafka.common.security.";

    public static void main(String[] args) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Map<String, String> fields = new HashMap<>();
            for (String field : line.split("\t")) {
                String[] parts = field.split("=", 2);
                fields.put(parts[0], parts[1]);
            }
            System.out.println(outcomeOf(fields));
        }
    }

    private static String outcomeOf(Map<String, String> fields) throws IOException {
        try {
            thereAndBack(fields.get("topic"), settings(fields));
            return "ok\t";
        } catch (Exception error) {
            return judge(error);
        }
    }

    private static void thereAndBack(String topic, Map<String, Object> settings) throws Exception {
        String value = Long.toString(System.nanoTime());
        TopicPartition partition = new TopicPartition(topic, 0);
        long offset;
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        try {
            offset = producer.send(new ProducerRecord<>(topic, 0, null, value)).get(MS_MAX, TimeUnit.MILLISECONDS).offset();
        } finally {
            producer.close(Duration.ZERO);
        }
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            var records = consumer.poll(Duration.ofMillis(MS_MAX)).records(partition);
            if (records.isEmpty()) throw new TimeoutException("no record came");
            if (!records.get(0).value().equals(value)) throw new IllegalStateException("consumed a different record");
        }
    }

    private static Map<String, Object> settings(Map<String, String> fields) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", fields.get("bootstrap"));
        settings.put("security.protocol", fields.get("protocol"));
        settings.put("max.block.ms", MS_MAX);
        if (fields.containsKey("ca")) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", fields.get("ca"));
        }
        if (fields.containsKey("certificate")) {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.certificate.chain", Files.readString(Path.of(fields.get("certificate"))));
            settings.put("ssl.keystore.key", Files.readString(Path.of(fields.get("key"))));
        }
        if (fields.containsKey("mechanism")) {
            settings.put("sasl.mechanism", fields.get("mechanism"));
            settings.put("sasl.jaas.config", login(fields));
            if (fields.containsKey("token")) settings.put("sasl.login.callback.handler.class", TokenGiver.class);
        }
        return settings;
    }

    private static String login(Map<String, String> fields) {
        String mechanism = fields.get("mechanism");
        if (mechanism.equals("OAUTHBEARER")) {
            return MODULES + "oauthbearer.OAuthBearerLoginModule required token=\"" + fields.get("token") + "\";";
        }
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        String user = " required username=\"" + fields.get("user") + "\"";
        return MODULES + module + user + " password=\"" + fields.get("password") + "\";";
    }

    private static String judge(Exception thrown) {
        Throwable error = thrown;
        while (error.getCause() != null && !isDefinitive(error)) error = error.getCause();
        StringBuilder words = new StringBuilder(error.toString());
        for (Throwable cause = error.getCause(); cause != null; cause = cause.getCause()) words.append(": ").append(cause.getMessage());
        return outcome(error, words.toString()) + "\t" + words.toString().replaceAll("\\s+", " ");
    }

    private static boolean isDefinitive(Throwable error) {
        return error instanceof SaslAuthenticationException || error instanceof SslAuthenticationException
            || error instanceof UnsupportedSaslMechanismException || error instanceof TimeoutException;
    }

    private static String outcome(Throwable error, String words) {
        if (error instanceof UnsupportedSaslMechanismException) return "mechanism rejected";
        if (error instanceof IllegalSaslStateException) return "illegal SASL state";
        if (error instanceof SaslAuthenticationException) return "authentication failed";
        if (error instanceof TimeoutException || error instanceof java.util.concurrent.TimeoutException) return "no response";
        if (!(error instanceof SslAuthenticationException)) return error.getClass().getSimpleName();
        if (words.contains("No subject alternative")) return "wrong host";
        if (words.contains("PKIX path")) return "server not trusted";
        return "rejected in the TLS handshake";
    }

    /** Passes the token unchanged. Kafka's own handlers validate it first and would not send an invalid one. */
    public static class TokenGiver implements AuthenticateCallbackHandler {
        private String token;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> logins) {
            token = (String) logins.get(0).getOptions().get("token");
        }

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback) ((OAuthBearerTokenCallback) callback).token(new Token(token));
            }
        }

        @Override
        public void close() {}
    }

    private record Token(String value) implements OAuthBearerToken {
        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return System.currentTimeMillis() + 3_600_000;
        }

        @Override
        public String principalName() {
            return "token-subject";
        }

        @Override
        public Long startTimeMs() {
            return null;
        }
    }
}
