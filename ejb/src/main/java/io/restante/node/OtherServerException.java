package io.restante.node;

/** Delays the start of a node while a running node may use another server of its cluster. */
final class OtherServerException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  OtherServerException(String conflict) {
    super(
        conflict
            + " After a failover, this ends within 30 seconds. Otherwise lead all nodes to one"
            + " server, because row locks do not reach across servers.");
  }
}
