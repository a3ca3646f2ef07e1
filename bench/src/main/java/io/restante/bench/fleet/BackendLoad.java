package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.Load;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A load in which each envelope causes a message in a queue of the backend. */
interface BackendLoad {
  /**
   * Submits envelopes, and ends when the last message is consumed.
   *
   * @param pace runs the senders, either as fast as they can or at a fixed rate
   */
  QueueConsumers.Round round(Function<IntFunction<Client>, Load> pace);
}
