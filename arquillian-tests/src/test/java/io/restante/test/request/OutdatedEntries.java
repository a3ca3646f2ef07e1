package io.restante.test.request;

import io.restante.test.fixture.RestResource;
import io.restante.test.group.RestGroup;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.util.Map;

/**
 * Makes the shared server cache a deleted resource under the name of one that exists. A node is in
 * this state after another node has deleted and created the resource, until it reads the change
 * log. Each method returns its resource, whose content is unchanged.
 */
public final class OutdatedEntries {
  private OutdatedEntries() {}

  public static RestMailbox outdated(RestMailbox mailbox) {
    return outdated("mailbox", mailbox, () -> mailbox.pull("").expect(200));
  }

  public static RestQueue outdated(RestQueue queue) {
    return outdated("queue", queue, () -> queue.receive().expect(200));
  }

  public static RestTopic outdated(RestTopic topic) {
    return outdated("topic", topic, () -> topic.read("").expect(200));
  }

  public static RestGroup outdated(RestGroup group) {
    return outdated("topic_group", group, () -> group.receive(Map.of()).expect(200));
  }

  public static RestCollection outdated(RestCollection collection) {
    return outdated("collection", collection, () -> collection.list("").expect(200));
  }

  /** Lets another resource have the name, use the cache, and vanish without a row in the log. */
  private static <R extends RestResource<R>> R outdated(String table, R resource, Runnable use) {
    String newest = "SELECT MAX(id) FROM %s WHERE name = ?".formatted(table);
    String rename = "UPDATE %s SET name = ? WHERE id = ?".formatted(table);
    long id = Rows.count(newest, resource.name());
    Rows.change(rename, "aside-" + id, id);
    resource.put(Map.of()).expect(201);
    use.run();
    Rows.change(
        "DELETE FROM %s WHERE id = ?".formatted(table), Rows.count(newest, resource.name()));
    Rows.change(rename, resource.name(), id);
    return resource;
  }
}
