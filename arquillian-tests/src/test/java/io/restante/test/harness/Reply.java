package io.restante.test.harness;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The response of a server. */
public final class Reply {

  private final String request;
  private final int status;
  private final HttpHeaders headers;
  private final byte[] body;

  private Reply(String request, int status, HttpHeaders headers, byte[] body) {
    this.request = request;
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  static Reply of(HttpResponse<?> response, byte[] body) {
    String request = response.request().method() + " " + response.uri().getPath();
    return new Reply(request, response.statusCode(), response.headers(), body);
  }

  public int status() {
    return status;
  }

  /** Returns this response if it has the status. Otherwise fails with the whole response. */
  public Reply expect(int wanted) {
    if (status != wanted) {
      throw new AssertionError("Expected " + wanted + " but " + this);
    }
    return this;
  }

  /** Returns the first value of the header. */
  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  public HttpHeaders headers() {
    return headers;
  }

  public byte[] bytes() {
    return body.clone();
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  public JsonNode json() {
    try {
      return RestClient.JSON.readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException("Not JSON: " + this, e);
    }
  }

  /** Returns a field of the JSON object as text, or {@code ""} if it is absent. */
  public String text(String field) {
    return json().path(field).asText();
  }

  /** Returns the {@code code} of a problem document, or {@code ""} for other responses. */
  public String code() {
    return text("code");
  }

  @Override
  public String toString() {
    return request + " answered " + status + " " + text();
  }
}
