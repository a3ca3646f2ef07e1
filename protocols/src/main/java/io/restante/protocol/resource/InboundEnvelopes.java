package io.restante.protocol.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.AmqpMessage;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.platform.config.WarningOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Properties;

/** Converts an AMQP message to an envelope, which has bytes and no headers. */
final class InboundEnvelopes {
  // The warnings have no names, so that senders cannot use up the texts of WarningOnce.
  static final String DROPPED_PROPERTY =
      "A mailbox drops the properties of a message, also its correlation id, type and group id."
          + " Put their values into the body.";
  static final String DROPPED_REPLY_ADDRESS =
      "A mailbox drops the reply address of a message. Put the address into the body, or ask for"
          + " the outcome with the property restanteReportTo.";

  private static final String PLAIN_TEXT = "text/plain; charset=utf-8";
  private static final Pattern CHARSET = Pattern.compile("(?i)(; *charset=)[^;]*");

  private InboundEnvelopes() {}

  /**
   * Returns the envelope for a message, and warns once of the parts that it lacks.
   *
   * @param ttlSeconds null for the default of the mailbox
   * @throws ValidationFailedException if the body is neither bytes nor text, or a property of
   *     Restante is not valid
   */
  static Submission of(MailboxAddress mailbox, String id, AmqpMessage sent, Long ttlSeconds) {
    Optional<byte[]> data = sent.data();
    String declared = Objects.toString(sent.properties().getContentType(), "");
    String type = data.isPresent() ? declared : typeOfText(declared);
    Submission envelope =
        new Submission(
            mailbox,
            id,
            data.orElseGet(() -> text(sent).getBytes(UTF_8)),
            Submission.DEFAULT_PROTOCOL_VERSION,
            type.isEmpty() ? null : type,
            ttlSeconds,
            null,
            true,
            SenderProperty.REPORT_TO.chosenFor(sent, Identifiers::require),
            SenderProperty.REPLACE_KEY.chosenFor(sent, Ids::require));
    warnings(sent).forEach(WarningOnce::log);
    return envelope;
  }

  /** Returns a warning for each kind of data that the envelope of a message lacks. */
  static List<String> warnings(AmqpMessage sent) {
    Properties fields = sent.properties();
    List<String> warnings = new ArrayList<>();
    if (fields.getCorrelationId() != null
        || fields.getSubject() != null
        || fields.getGroupId() != null
        || !sent.applicationProperties().keySet().stream().allMatch(name -> isUsed(name, sent))) {
      warnings.add(DROPPED_PROPERTY);
    }
    if (fields.getReplyTo() != null) {
      warnings.add(DROPPED_REPLY_ADDRESS);
    }
    return warnings;
  }

  private static boolean isUsed(Object property, AmqpMessage sent) {
    return ArtemisProperties.DUPLICATE_ID.equals(property)
        || Stream.of(SenderProperty.values())
            .anyMatch(own -> own.property().equals(property) && own.isChosen(sent));
  }

  private static String text(AmqpMessage sent) {
    List<Object> body = sent.body();
    if (!body.isEmpty()
        && body.get(0) instanceof AmqpValue value
        && value.getValue() instanceof String text) {
      return text;
    }
    throw new ValidationFailedException(
        "body",
        "must be bytes or text for a mailbox: data, a string, a BytesMessage or a TextMessage");
  }

  /** The text is stored in UTF-8, so another charset would make the receiver read it wrongly. */
  private static String typeOfText(String declared) {
    return declared.isBlank() ? PLAIN_TEXT : CHARSET.matcher(declared).replaceAll("$1utf-8");
  }
}
