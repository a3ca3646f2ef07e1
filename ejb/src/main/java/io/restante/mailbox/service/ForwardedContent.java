package io.restante.mailbox.service;

import io.restante.content.Payloads;
import io.restante.engine.body.JsonText;
import io.restante.engine.body.MessageBody;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.Submission;
import java.util.HashMap;
import java.util.Map;

/**
 * The content of the message that a forward makes from an envelope. A mailbox does not check that a
 * body has its content type. If it has not, it arrives as bytes, so that it blocks no sender.
 */
public final class ForwardedContent {
  private static final String BYTES = "application/octet-stream";

  /** In UTF-8, a text has at most three times the bytes of another charset. */
  private static final int MAX_GROWTH_FACTOR = 3;

  /** The headers and the encoding of a message have fewer bytes. */
  private static final int MAX_OVERHEAD_BYTES = 2_048;

  private ForwardedContent() {}

  public static MessageBody of(String mailbox, PendingEnvelope envelope) {
    Map<String, String> headers =
        headers(mailbox, envelope.messageId(), envelope.protocolVersion());
    if (envelope.kind() == EnvelopeKind.ACK) {
      headers.put("restanteKind", EnvelopeKind.ACK.name());
      return new MessageBody("{}", headers);
    }
    return of(headers, envelope.contentType(), envelope.body());
  }

  /** Returns true if the message for an envelope has at most this number of bytes. */
  static boolean fits(Submission submission, int limit) {
    byte[] body = submission.body();
    if ((long) MAX_GROWTH_FACTOR * body.length + MAX_OVERHEAD_BYTES <= limit) {
      return true;
    }
    Map<String, String> headers =
        headers(
            submission.mailbox().mailbox(), submission.messageId(), submission.protocolVersion());
    return body.length <= limit
        && of(headers, submission.contentType(), body).bytes().length <= limit;
  }

  private static Map<String, String> headers(String mailbox, String id, int protocolVersion) {
    Map<String, String> headers = new HashMap<>();
    headers.put("restanteMailbox", mailbox);
    headers.put("restanteEnvelopeId", id);
    if (protocolVersion != Submission.DEFAULT_PROTOCOL_VERSION) {
      headers.put("restanteProtocolVersion", Integer.toString(protocolVersion));
    }
    return headers;
  }

  private static MessageBody of(Map<String, String> headers, String contentType, byte[] body) {
    if (contentType != null && !contentType.isBlank()) {
      try {
        return typed(headers, Payloads.requireType(contentType), body);
      } catch (ValidationFailedException otherContent) {
        headers.put("restanteContentType", contentType);
      }
    }
    return typed(headers, BYTES, body);
  }

  private static MessageBody typed(Map<String, String> headers, String type, byte[] body) {
    MessageBody content = new MessageBody(Payloads.ofBytes(type, body), headers, type, null);
    if (type == null) {
      JsonText.require("payload", content.payload());
    } else if (content.payload().length() > (long) MAX_GROWTH_FACTOR * body.length) {
      // A queue refuses a long text of control characters.
      var unused = content.bytes();
    }
    return content;
  }
}
