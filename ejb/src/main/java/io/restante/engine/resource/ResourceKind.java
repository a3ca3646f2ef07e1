package io.restante.engine.resource;

import java.util.Locale;

/**
 * The kinds of resources, in the order in which a transaction locks them. Queues come last because
 * the most callers wait for them.
 */
public enum ResourceKind {
  MAILBOX("mailboxes"),
  COLLECTION("collections"),
  SAGA("sagas"),
  SCHEDULE("schedules"),
  TOPIC("topics"),
  GROUP("topics"),
  QUEUE("queues");

  private final String plural;

  ResourceKind(String plural) {
    this.plural = plural;
  }

  /** Returns the resource of this kind that has the id. */
  public ResourceId resource(long id) {
    return new ResourceId(this, id);
  }

  /** Returns the path of a resource, or of a pattern, in the API and in grants. */
  public String path(String name) {
    return plural + "/" + name;
  }

  /** Returns the name in metrics, names of threads and messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
