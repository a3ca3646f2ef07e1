package io.restante.mailbox.service;

import io.restante.engine.command.BackgroundCommands;
import io.restante.engine.outbox.AttemptResult;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.FailedAttemptBuffer;
import io.restante.engine.outbox.OutboxConsumer;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.ReportHandler;
import io.restante.engine.outbox.RetryPacer;
import io.restante.mailbox.service.DeliverAcknowledgementCommand.Full;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The consumer that delivers acknowledgements. Each event has a command, which stores the envelope
 * and marks the event as done. The commands share their transactions, and each fails alone.
 *
 * <p>Reports arrive in the same queue. The {@link ReportHandler} takes them without a wait.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:/jms/queue/restante.ack"),
      @ActivationConfigProperty(propertyName = "useGlobalPools", propertyValue = "false"),
      @ActivationConfigProperty(propertyName = "threadPoolMaxSize", propertyValue = "16")
    })
public class AcknowledgementConsumer extends OutboxConsumer {
  /** A full mailbox gets at most 100 retries in a second from this node. */
  private static final RetryPacer PACER = new RetryPacer(Duration.ofMillis(10), System::nanoTime);

  @Inject private BackgroundCommands commands;
  @Inject private FailedAttemptBuffer failures;
  @Inject private ReportHandler reports;

  @Override
  protected void carryOut(List<DueOutboxEvent> batch) {
    Map<Boolean, List<DueOutboxEvent>> isReport =
        batch.stream()
            .collect(Collectors.partitioningBy(event -> event.type() == OutboxEventType.REPORT));
    if (!isReport.get(true).isEmpty()) {
      reports.accept(isReport.get(true));
    }
    deliver(isReport.get(false));
  }

  private void deliver(List<DueOutboxEvent> batch) {
    List<DeliverAcknowledgementCommand> deliveries = new ArrayList<>();
    for (DueOutboxEvent event : batch) {
      try {
        deliveries.add(
            new DeliverAcknowledgementCommand(event.id(), AcknowledgementOutboxEvent.from(event)));
      } catch (RuntimeException damaged) {
        failures.add(event.id(), damaged);
      }
    }
    List<CompletableFuture<Optional<Full>>> outcomes = commands.run(deliveries);
    for (int i = 0; i < deliveries.size(); i++) {
      DeliverAcknowledgementCommand delivery = deliveries.get(i);
      outcomes
          .get(i)
          .thenAccept(outcome -> outcome.ifPresent(full -> awaitRoom(delivery, full)))
          .exceptionally(
              failure -> {
                failures.add(delivery.eventId(), failure);
                return null;
              });
    }
  }

  private void awaitRoom(DeliverAcknowledgementCommand delivery, Full full) {
    Duration pause = PACER.nextPause(delivery.acknowledgement().target());
    failures.add(AttemptResult.noRoom(delivery.eventId(), full.timeToLive(), pause));
  }
}
