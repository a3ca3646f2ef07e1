package io.restante.client.worker;

import io.restante.client.concurrent.Cancellation;
import io.restante.client.concurrent.Deadline;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.ItemJson;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Reads a topic page by page, and runs the handler on the same thread. It writes nothing. */
final class TopicReader extends Worker {
  private final TopicAddress topic;
  private final Handler<? super PublishedEvent> handler;
  private final Cancellation running = new Cancellation();
  private final Queue<PublishedEvent> page = new ArrayDeque<>();
  private final boolean acceptsRedacted;
  private Long position;
  private int failures;

  TopicReader(
      WorkerContext context,
      TopicAddress topic,
      Handler<? super PublishedEvent> handler,
      Long after,
      boolean acceptsRedacted) {
    super(context);
    this.topic = topic;
    this.handler = handler;
    this.position = after;
    this.acceptsRedacted = acceptsRedacted;
  }

  @Override
  void startThreads() {
    polling.start(this::advance);
  }

  @Override
  void awaitHandlers(Deadline deadline) throws InterruptedException {
    polling.awaitEnd(deadline);
  }

  @Override
  void finish(Deadline deadline) {
    running.cancel();
  }

  private void advance() throws InterruptedException {
    if (page.isEmpty()) {
      page.addAll(read(pollWait()));
      return;
    }
    if (failures > 0) {
      Thread.sleep(MailboxWorkerBuilder.DEFAULT_RETRIES.after(failures).toMillis());
    }
    polling.uninterrupted(() -> running.run(this::handleFirst));
  }

  private List<PublishedEvent> read(Duration wait) {
    Request request =
        Request.get("/domains/{}/topics/{}/events", topic.domain(), topic.topic())
            .query("after", position)
            .query("waitSeconds", wait.toSeconds())
            .waiting(wait);
    List<PublishedEvent> events =
        context.transport().send(request, answer -> answer.objects("events", ItemJson::event));
    if (!acceptsRedacted && events.stream().anyMatch(event -> event.redacted() != null)) {
      throw RestanteClientException.of(
          JsonObject.of("code", "FORBIDDEN")
              .with(
                  "detail",
                  "The topic has protected parts. Ask for protected:read, or call acceptRedacted()."));
    }
    return events;
  }

  private void handleFirst() {
    long began = System.nanoTime();
    try {
      handler.handle(page.element());
      position = page.remove().position();
      failures = 0;
    } catch (Throwable failure) {
      failures++;
      context.handlerFailed(page.element().eventId(), failures, failure);
    }
    context.handled(failures == 0 ? HandlerOutcome.ACKNOWLEDGED : HandlerOutcome.FAILED, began);
  }
}
