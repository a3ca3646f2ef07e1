package io.restante.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageEncryptionTest {
  private static final QueueAddress QUEUE = new QueueAddress("main", "orders");

  @TempDir private Path directory;
  private MessageEncryption encryption;

  @BeforeEach
  void makeKeys() {
    encryption = new MessageEncryption(KeyRing.at(directory.resolve("keys.json")));
  }

  @Test
  void messagesThatDifferInAnythingButTheirTimesHaveDifferentDigests() {
    List<KeyedDigest> digests =
        List.of(
            digest(1, "p", message("m", "1", Map.of(), null)),
            digest(2, "p", message("m", "1", Map.of(), null)),
            digest(1, "p2", message("m", "1", Map.of(), null)),
            digest(1, "p", message("m2", "1", Map.of(), null)),
            digest(1, "p", message("m", "12", Map.of(), null)),
            digest(1, "p", message("m", "1", Map.of(), "k")),
            digest(1, "p", message("m", "1", Map.of("a", "bc"), null)),
            digest(1, "p", message("m", "1", Map.of("ab", "c"), null)),
            digest(1, "p", message("m", "{\"a\":\"bc\"}1", Map.of(), null)),
            digest(1, "p1:k", message("m", "1", Map.of(), null)));

    for (KeyedDigest digest : digests) {
      assertThat(digests.stream().filter(other -> other.recognizes(digest.toBytes()))).hasSize(1);
    }
  }

  @Test
  void timesDoNotChangeTheDigest() {
    OutgoingMessage first = message("m", "1", Map.of("a", "1", "b", "2"), "k");
    OutgoingMessage later =
        OutgoingMessage.builder(QUEUE, "m", "1")
            .headers(Map.of("b", "2", "a", "1"))
            .orderingKey("k")
            .notBefore(Instant.EPOCH)
            .expiresAt(Instant.EPOCH)
            .build();

    assertThat(digest(1, "p", later).recognizes(digest(1, "p", first).toBytes())).isTrue();
    assertThat(digest(1, "p", first).toBytes()).hasSize(12);
  }

  @Test
  void textAndBytesSurviveAReEncryption() {
    for (String type : List.of("text/plain", "image/png")) {
      MessageBody content =
          new MessageBody("\"AP8=\"", Map.of("amqp.subject", "s", "a", "b"), type, null);

      EncryptedBody again =
          encryption
              .encryptAgain(1, "m", encryption.encrypt(1, "m", content.bytes()))
              .orElseThrow();

      assertThat(encryption.decrypt(1, "m", again)).hasValue(content);
    }
  }

  private KeyedDigest digest(long queueId, String producer, OutgoingMessage message) {
    return encryption.digest(
        queueId, producer, message, new MessageBody(message.payload(), message.headers()).bytes());
  }

  private static OutgoingMessage message(
      String id, String payload, Map<String, String> headers, String orderingKey) {
    return OutgoingMessage.builder(QUEUE, id, payload)
        .headers(headers)
        .orderingKey(orderingKey)
        .build();
  }
}
