package io.restante.client.request;

import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The request for atomic commands. Each method whose name ends in {@code Async} does the same as
 * its blocking form.
 */
public final class CommandRequests {

  private final Transport transport;

  public CommandRequests(Transport transport) {
    this.transport = transport;
  }

  /** Commits all members of a command, or none. Returns the receipt. */
  public JsonObject execute(AtomicCommand command) {
    return transport.send(command.toRequest(), Function.identity());
  }

  public CompletableFuture<JsonObject> executeAsync(AtomicCommand command) {
    return transport.sendAsync(command.toRequest(), Function.identity());
  }
}
