package io.restante.engine.outbox;

import java.util.List;

/**
 * Takes the events of the type {@link OutboxEventType#REPORT} from the consumer of
 * acknowledgements, whose queue in Artemis they share.
 */
public interface ReportHandler {
  /** Carries the events out on another thread, and ends their attempts. Does not block. */
  void accept(List<DueOutboxEvent> events);
}
