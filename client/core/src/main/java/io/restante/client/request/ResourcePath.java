package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.saga.SagaAddress;
import io.restante.schedule.ScheduleAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.stream.Stream;

/** The path of a resource: a template, and a name for each of its {@code {}}. */
record ResourcePath(String template, List<Object> names) {
  static ResourcePath path(String template, Object... names) {
    return new ResourcePath(template, List.of(names));
  }

  static ResourcePath path(QueueAddress queue) {
    return path("/domains/{}/queues/{}", queue.domain(), queue.queue());
  }

  static ResourcePath path(TopicAddress topic) {
    return path("/domains/{}/topics/{}", topic.domain(), topic.topic());
  }

  static ResourcePath path(MailboxAddress mailbox) {
    return path("/domains/{}/mailboxes/{}", mailbox.domain(), mailbox.mailbox());
  }

  static ResourcePath path(CollectionAddress collection) {
    return path("/domains/{}/collections/{}", collection.domain(), collection.collection());
  }

  static ResourcePath path(ScheduleAddress schedule) {
    return path("/domains/{}/schedules/{}", schedule.domain(), schedule.schedule());
  }

  static ResourcePath path(SagaAddress saga) {
    return path("/domains/{}/sagas/{}", saga.domain(), saga.saga());
  }

  static ResourcePath path(GroupAddress group) {
    return path(group.topic()).below("/groups/{}", group.group());
  }

  static ResourcePath path(RecordAddress record) {
    return path(record.collection()).below("/records/{}", record.key());
  }

  ResourcePath below(String rest, Object... more) {
    return new ResourcePath(
        template + rest, Stream.concat(names.stream(), Stream.of(more)).toList());
  }

  Request get() {
    return Request.get(template, names.toArray());
  }

  Request put(JsonObject body) {
    return Request.put(template, names.toArray()).body(body);
  }

  /** Returns a POST to a path below this one, such as {@code /pause}. */
  Request post(String action) {
    return Request.post(template + action, names.toArray());
  }

  Request delete() {
    return Request.delete(template, names.toArray());
  }
}
