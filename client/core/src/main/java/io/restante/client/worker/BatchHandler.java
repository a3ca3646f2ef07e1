package io.restante.client.worker;

/** The application's code for several messages or events. After a crash, it may get some again. */
@FunctionalInterface
public interface BatchHandler<T> {
  /**
   * Handles a batch. If this method returns, each message is done, unless the handler has
   * {@linkplain Batch#fail failed} it. If it throws, the other messages fail too.
   */
  void handle(Batch<T> batch) throws Exception;
}
