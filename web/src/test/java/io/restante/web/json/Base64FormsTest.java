package io.restante.web.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.PushRequest;
import io.restante.web.due.ItemRequest;
import io.restante.web.mailbox.SubmitRequest;
import io.restante.web.queue.EnqueueRequest;
import io.restante.web.topic.PublishRequest;
import io.restante.web.topic.cloudevents.StructuredForm;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each field that takes base64 hashes its other forms as the standard one. */
class Base64FormsTest {
  private static final String BODY = "{\"body\":\"%s\"}";
  private static final String PAYLOAD = "{\"contentType\":\"image/png\",\"payload\":\"%s\"}";
  private static final String DATA = "{\"data_base64\":\"%s\"}";
  private static final String SECRET =
      "{\"url\":\"http://127.0.0.1/\",\"secret\":\"whsec_" + "A".repeat(32) + "%s\"}";
  private static final String STANDARD = "+//+AA==";
  private static final String IN_LINES = "+//+\\r\\nAA==\\n";

  static Stream<Arguments> fields() {
    return Stream.of(
        Arguments.of(SubmitRequest.class, BODY),
        Arguments.of(ItemRequest.class, BODY),
        Arguments.of(StructuredForm.class, DATA),
        Arguments.of(PushRequest.class, SECRET),
        Arguments.of(ItemRequest.class, PAYLOAD),
        Arguments.of(EnqueueRequest.class, PAYLOAD),
        Arguments.of(PublishRequest.class, PAYLOAD));
  }

  @ParameterizedTest
  @MethodSource("fields")
  void otherFormsHaveTheHashOfTheStandardOne(Class<?> type, String json) {
    String standard = hashed(type, json, STANDARD);

    assertThat(standard).contains(STANDARD);
    for (String form : List.of("+//+AA", "-__-AA==", "-__-\\nAA\\n")) {
      assertThat(hashed(type, json, form)).isEqualTo(standard);
    }
    // Releases have accepted line breaks in a payload, and have hashed them.
    assertThat(hashed(type, json, IN_LINES))
        .isEqualTo(json.equals(PAYLOAD) ? standard.replace(STANDARD, IN_LINES) : standard);
  }

  @Test
  void unusedBitsStayInTheHash() {
    assertThat(hashed(SubmitRequest.class, BODY, "AB==")).isEqualTo(BODY.formatted("AB=="));
    assertThat(hashed(EnqueueRequest.class, PAYLOAD, "AB==")).isEqualTo(PAYLOAD.formatted("AB=="));
    assertThat(hashed(StructuredForm.class, DATA, "AB==")).contains("AB==");
  }

  /** Returns the text that a fingerprint covers. */
  private static String hashed(Class<?> type, String json, String base64) {
    byte[] request = json.formatted(base64).getBytes(UTF_8);
    return new String(Json.write(Json.read(new ByteArrayInputStream(request), type)), UTF_8);
  }
}
