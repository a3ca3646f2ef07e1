package io.restante.delivery.push;

import java.time.Instant;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/**
 * The headers and the body of a call, as Standard Webhooks defines them.
 *
 * @param id the header {@code webhook-id}
 */
record PushCall(StoredPush push, PushTarget target, PushedMessage message, String id) {
  private static final Pattern TRACE_PARENT =
      Pattern.compile(
          "(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{0,200})?");
  private static final Pattern TYPE = Pattern.compile("[!-~]([ -~]{0,1022}[!-~])?");
  private static final Pattern TRACE_STATE = Pattern.compile("[ -~]{1,512}");

  HttpPost request(DeliveryJson json, Instant now) {
    PushContent content =
        push.row().body() == PushBody.DELIVERY
            ? PushContent.ofJson(message.json().apply(json))
            : PushContent.ofPayload(message);
    byte[] body = content.bytes();
    HttpPost request = target.url().newPost();
    target.headers().values().forEach(request::setHeader);
    request.setHeader("Content-Type", content.type());
    request.setHeader("webhook-id", id);
    request.setHeader("webhook-timestamp", now.getEpochSecond());
    request.setHeader("webhook-signature", target.sign(id, now, body));
    request.setHeader("Restante-Id", message.id());
    request.setHeader("Restante-Attempt", message.attempt());
    setIfValid("Restante-Type", message.type(), TYPE, request);
    if (setIfValid("traceparent", message.headers().get("traceparent"), TRACE_PARENT, request)) {
      setIfValid("tracestate", message.headers().get("tracestate"), TRACE_STATE, request);
    }
    request.setEntity(new ByteArrayEntity(body, null));
    return request;
  }

  private static boolean setIfValid(String header, String value, Pattern form, HttpPost request) {
    boolean valid = value != null && form.matcher(value).matches();
    if (valid) {
      request.setHeader(header, value);
    }
    return valid;
  }
}
