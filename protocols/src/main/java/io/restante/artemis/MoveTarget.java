package io.restante.artemis;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.OutgoingMessage;
import java.util.List;
import java.util.Set;

/** The queue of Restante to which messages move. It may not exist before {@link #begin}. */
interface MoveTarget {

  /** A message with the size that counts in the quota. */
  record Converted(OutgoingMessage message, int bytes) {}

  String address();

  /** Returns those of the ids that the queue has, also for finished messages. */
  Set<String> stored(List<String> ids);

  /** Returns the message for this queue, or throws why it cannot be stored. */
  Converted convert(WaitingMessage message);

  boolean hasRoom(long messages, long bytes);

  /** Creates the queue if it is missing, and commits an audit entry. */
  void begin(int messages);

  /** Commits messages in their order. After a refused message, all others are refused. */
  List<? extends RequestDecision<?>> store(List<OutgoingMessage> messages);
}
