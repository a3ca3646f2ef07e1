package io.restante.protocol.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.body.AmqpCodec;
import io.restante.engine.body.AmqpMessage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import java.util.Map;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InboundEnvelopesTest {
  private static final AmqpValue TEXT = new AmqpValue("Grüße 📦");

  @ParameterizedTest
  @CsvSource({
    ", text/plain; charset=utf-8",
    "application/json, application/json",
    "text/xml; Charset=ISO-8859-1; a=b, text/xml; Charset=utf-8; a=b"
  })
  void textIsStoredInUtf8WithAContentType(String declared, String stored) {
    Properties properties = new Properties();
    properties.setContentType(Symbol.valueOf(declared));

    Submission envelope = envelope(message(properties, TEXT));

    assertThat(envelope.body()).isEqualTo("Grüße 📦".getBytes(UTF_8));
    assertThat(envelope.contentType()).isEqualTo(stored);
  }

  @Test
  void bytesGetNoContentType() {
    Submission envelope = envelope(message(new Data(new Binary(new byte[] {-1}))));

    assertThat(envelope.body()).isEqualTo(new byte[] {-1});
    assertThat(envelope.contentType()).isNull();
  }

  @Test
  void otherBodiesAreRefused() {
    assertThatThrownBy(() -> envelope(message(new AmqpValue(Map.of("a", 1)))))
        .hasMessageContaining("must be bytes or text");
    assertThatThrownBy(() -> envelope(message(new AmqpValue(null))))
        .hasMessageContaining("must be bytes or text");
  }

  @Test
  void propertiesNameTheQueueForTheReportAndTheKey() {
    AmqpMessage sent =
        with(Map.of("restanteReportTo", "reports", "restanteReplaceKey", 17, "_AMQ_DUPL_ID", "m"));

    assertThat(envelope(sent).reportTo()).isEqualTo("reports");
    assertThat(envelope(sent).replaceKey()).isEqualTo("17");
    assertThat(InboundEnvelopes.warnings(sent)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"restanteReportTo", "restanteReplaceKey"})
  void errorNamesTheInvalidProperty(String property) {
    assertThatThrownBy(() -> envelope(with(Map.of(property, "two words"))))
        .hasMessageContaining(property);
  }

  @Test
  void receivedKeyReplacesNothing() {
    AmqpMessage passedOn =
        message(
            new MessageAnnotations(
                Map.of(Symbol.valueOf("x-opt-restante-received-replace-key"), "k")),
            new ApplicationProperties(Map.of("restanteReplaceKey", "k")),
            TEXT);

    assertThat(envelope(passedOn).replaceKey()).isNull();
    assertThat(InboundEnvelopes.warnings(passedOn))
        .containsExactly(InboundEnvelopes.DROPPED_PROPERTY);
  }

  @ParameterizedTest
  @CsvSource({"reports,", "other,reports"})
  void onlyAReportToThatWasNotReceivedNamesAQueue(String received, String effective) {
    AmqpMessage passedOn =
        message(
            new MessageAnnotations(
                Map.of(Symbol.valueOf("x-opt-restante-received-report-to"), received)),
            new ApplicationProperties(Map.of("restanteReportTo", "reports")),
            TEXT);

    assertThat(envelope(passedOn).reportTo()).isEqualTo(effective);
  }

  @Test
  void droppedPropertiesAndReplyAddressesCauseWarnings() {
    Properties request = new Properties();
    request.setReplyTo("/queues/replies");
    request.setCorrelationId("c");

    assertThat(InboundEnvelopes.warnings(message(request, TEXT)))
        .containsExactly(InboundEnvelopes.DROPPED_PROPERTY, InboundEnvelopes.DROPPED_REPLY_ADDRESS);
    assertThat(InboundEnvelopes.warnings(with(Map.of("colour", "red"))))
        .containsExactly(InboundEnvelopes.DROPPED_PROPERTY);
  }

  private static Submission envelope(AmqpMessage sent) {
    return InboundEnvelopes.of(new MailboxAddress("main", "anna"), "m", sent, null);
  }

  private static AmqpMessage with(Map<String, Object> properties) {
    return message(new ApplicationProperties(properties), TEXT);
  }

  private static AmqpMessage message(Object... sections) {
    return AmqpMessage.read(AmqpCodec.encode(sections));
  }
}
