package io.restante.bench.queue;

import io.restante.bench.Texts;

/** A system with queues. */
interface QueueSystem {
  /** The content of each message: 1,024 characters, which need no escapes in JSON and in forms. */
  String TEXT = Texts.random(1_024);

  /** The number of messages in a batch. */
  int BATCH = 100;

  /** Opens a connection to a queue. */
  QueueSession open(String queue);
}
