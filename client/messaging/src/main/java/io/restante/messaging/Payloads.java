package io.restante.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.Submission;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

/** Converts payloads with JSON-B. Strings and bytes pass unchanged. */
@Dependent
class Payloads {
  @Inject Instance<Jsonb> applicationMapper;
  private Jsonb mapper;

  /** Returns the received message itself if it has the type, otherwise its converted body. */
  Object read(Object received, Class<?> type) {
    if (type == received.getClass()) {
      return received;
    }
    byte[] body = body(received);
    if (type == byte[].class) {
      return body;
    }
    String text = new String(body, UTF_8);
    return type == String.class ? text : mapper().fromJson(text, type);
  }

  String text(Object payload) {
    if (payload instanceof byte[] bytes) {
      return new String(bytes, UTF_8);
    }
    return payload instanceof String text ? text : mapper().toJson(payload);
  }

  /** Declares text and JSON, so that the forward of the mailbox does not pass them on as bytes. */
  Submission envelope(MailboxAddress mailbox, String id, Object payload) {
    if (payload instanceof byte[] bytes) {
      return Submission.of(mailbox, id, bytes);
    }
    return new Submission(
        mailbox,
        id,
        text(payload).getBytes(UTF_8),
        Submission.DEFAULT_PROTOCOL_VERSION,
        payload instanceof String ? "text/plain; charset=utf-8" : "application/json",
        null,
        null,
        true,
        null,
        null);
  }

  /** Returns the JSON, or the text or bytes of a payload with a content type. */
  private static byte[] body(Object received) {
    if (received instanceof ReceivedMessage message) {
      return message.bytes();
    }
    return received instanceof ReceivedEvent event
        ? event.bytes()
        : ((PendingEnvelope) received).body();
  }

  private synchronized Jsonb mapper() {
    if (mapper == null) {
      mapper = applicationMapper.isResolvable() ? applicationMapper.get() : JsonbBuilder.create();
    }
    return mapper;
  }
}
