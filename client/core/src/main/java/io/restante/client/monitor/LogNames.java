package io.restante.client.monitor;

/**
 * The names of resources in logs and in the names of threads. Applications do not need this type.
 */
public final class LogNames {
  private LogNames() {}

  /**
   * Returns a name such as {@code main/queues/orders}. Hides that of a mailbox, which is personal.
   */
  public static String of(String resource) {
    return resource.replaceFirst("^([^/]+/mailboxes/).*", "$1*");
  }
}
