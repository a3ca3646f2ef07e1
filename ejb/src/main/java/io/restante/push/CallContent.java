package io.restante.push;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.content.Payloads;
import io.restante.identifier.Address;
import io.restante.keys.Keys;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/** The headers and the body of a call, as Standard Webhooks defines them. */
final class CallContent {
  private static final String JSON = "application/json";
  private static final int ID_BYTES = 16;
  private static final Pattern CHARSET = Pattern.compile("(?i) *; *charset=\"?[^\"; ]*\"?");
  private static final Pattern TRACE_PARENT =
      Pattern.compile(
          "(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{0,200})?");
  private static final Pattern TRACE_STATE = Pattern.compile("[ -~]{1,512}");

  private CallContent() {}

  static HttpPost request(
      PushTarget target,
      Address source,
      PushBody form,
      PushedMessage message,
      DeliveryJson json,
      Instant now) {
    boolean whole = form == PushBody.DELIVERY;
    byte[] body =
        whole
            ? message.json().apply(json)
            : Payloads.bytes(message.contentType(), message.payload());
    String id = id(source, message.id());
    HttpPost request = target.url().newPost();
    request.setHeader("Content-Type", whole ? JSON : typeOfPayload(message.contentType()));
    request.setHeader("webhook-id", id);
    request.setHeader("webhook-timestamp", now.getEpochSecond());
    request.setHeader("webhook-signature", target.sign(id, now, body));
    if (copy("traceparent", TRACE_PARENT, message, request)) {
      copy("tracestate", TRACE_STATE, message, request);
    }
    request.setEntity(new ByteArrayEntity(body, null));
    return request;
  }

  /** A text is stored as characters, so it is sent in UTF-8, whatever its sender has used. */
  private static String typeOfPayload(String stored) {
    if (stored == null) {
      return JSON;
    }
    return Payloads.isText(stored)
        ? CHARSET.matcher(stored).replaceAll("") + "; charset=UTF-8"
        : stored;
  }

  private static boolean copy(
      String header, Pattern form, PushedMessage message, HttpPost request) {
    String value = message.headers().get(header);
    boolean valid = value != null && form.matcher(value).matches();
    if (valid) {
      request.setHeader(header, value);
    }
    return valid;
  }

  /** Returns an id that is the same for each attempt, on each node, and with each secret. */
  private static String id(Address source, String messageId) {
    byte[] name =
        Keys.purpose("push", source.domain(), source.resource(), messageId).getBytes(UTF_8);
    try {
      return "msg_"
          + HexFormat.of()
              .formatHex(MessageDigest.getInstance("SHA-256").digest(name), 0, ID_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }
}
