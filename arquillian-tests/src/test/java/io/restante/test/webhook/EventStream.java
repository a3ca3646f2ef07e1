package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A client for server-sent events. It keeps every line. */
public final class EventStream implements AutoCloseable {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final HttpResponse<InputStream> response;
  private final CompletableFuture<Void> end;

  private EventStream(HttpResponse<InputStream> response) {
    this.response = response;
    this.end = CompletableFuture.runAsync(this::read, command -> new Thread(command).start());
  }

  /** Opens the event stream of a mailbox. The base is {@code http://…/restante/v1}. */
  public static EventStream open(URI base, String mailboxPath, String token) {
    return open(HttpRequest.newBuilder(URI.create(base + mailboxPath + "/events")), token);
  }

  /** Opens any event stream. */
  public static EventStream open(HttpRequest.Builder target, String token) {
    return open(HTTP, target, token);
  }

  public static EventStream open(HttpClient client, HttpRequest.Builder target, String token) {
    HttpRequest request =
        target
            .header("Authorization", "Bearer " + token)
            .header("Accept", "text/event-stream")
            .timeout(LIMIT)
            .build();
    try {
      return new EventStream(client.send(request, HttpResponse.BodyHandlers.ofInputStream()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public int status() {
    return response.statusCode();
  }

  public HttpResponse<InputStream> response() {
    return response;
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }

  /** Returns how many {@code mail} events have arrived. */
  public long mails() {
    return lines.stream().filter("event: mail"::equals).count();
  }

  /** Returns how many heartbeats have arrived. */
  public long signsOfLife() {
    return lines.stream().filter(line -> line.startsWith(":")).count();
  }

  public void awaitMails(int number) {
    await().atMost(LIMIT).untilAsserted(() -> assertThat(mails()).isGreaterThanOrEqualTo(number));
  }

  /** Returns the values of a field, such as {@code id} or {@code data}, in their order. */
  public List<String> values(String field) {
    String start = field + ": ";
    return lines.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .toList();
  }

  /** Waits until an event or a heartbeat with this id has arrived completely. */
  public EventStream awaitId(long id) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(LIMIT)
        .until(
            () ->
                lines.stream()
                    .dropWhile(line -> !line.equals("id: " + id))
                    .anyMatch(String::isEmpty));
    return this;
  }

  public void awaitEnd() {
    await().atMost(LIMIT).until(end::isDone);
  }

  /** Waits for the end, and returns the reason in the last event. */
  public String awaitReason() {
    awaitEnd();
    assertThat(values("event")).endsWith("end");
    List<String> data = values("data");
    return JsonObject.parse(data.get(data.size() - 1)).text("reason");
  }

  /** Waits until exactly these envelopes have followed the last event {@code start}. */
  public void awaitEnvelopes(List<String> messageIds) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(LIMIT)
        .untilAsserted(
            () -> {
              List<String> data = values("data");
              assertThat(data.subList(data.lastIndexOf("{}") + 1, data.size()))
                  .map(envelope -> JsonObject.parse(envelope).text("messageId"))
                  .isEqualTo(messageIds);
            });
  }

  public boolean isOpen() {
    return !end.isDone();
  }

  private void read() {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(line);
      }
    } catch (IOException cut) {
      lines.add("cut");
    }
  }

  @Override
  public void close() {
    try {
      response.body().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
