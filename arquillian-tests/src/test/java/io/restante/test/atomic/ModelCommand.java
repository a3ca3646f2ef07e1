package io.restante.test.atomic;

import io.restante.test.group.RestGroup;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * An atomic command as {@link ModelWorkspace} sees it.
 *
 * @param inbox the key in the inbox, or null
 */
record ModelCommand(List<Lease> acks, List<Change> records, List<Output> outputs, String inbox) {
  /** A list of outputs, and the codes with which its resource refuses them. */
  enum Kind {
    EVENTS("MESSAGE_ID_CONFLICT", "RESOURCE_EXHAUSTED"),
    MESSAGES("CONFLICT", "RESOURCE_EXHAUSTED"),
    ENVELOPES("MESSAGE_ID_CONFLICT", "MAILBOX_FULL");

    final String conflict;
    final String full;

    Kind(String conflict, String full) {
      this.conflict = conflict;
      this.full = full;
    }

    String list() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The delivery of a message of the queue, or of an event to the group. */
  record Lease(Kind kind, String id, String token) {}

  /** A member of {@code records}, with its optional fields. */
  record Change(String key, Map<String, Object> fields) {}

  /** An event, a message or an envelope. */
  record Output(Kind kind, String id, int content) {}

  List<Output> outputs(Kind kind) {
    return outputs.stream().filter(output -> output.kind() == kind).toList();
  }

  ModelCommand withAcks(List<Lease> others) {
    return new ModelCommand(others, records, outputs, inbox);
  }

  boolean isEmpty() {
    return acks.isEmpty() && records.isEmpty() && outputs.isEmpty() && inbox == null;
  }

  /** Returns the body of the request. */
  Map<String, Object> body(Workspace work, RestGroup group, Workspace inboxes) {
    Map<String, Object> body = new TreeMap<>();
    body.put("acks", acks.stream().map(lease -> member(work, group, lease)).toList());
    body.put(
        "records", records.stream().map(each -> work.record(each.key(), each.fields())).toList());
    for (Kind kind : Kind.values()) {
      body.put(kind.list(), outputs(kind).stream().map(each -> member(work, each)).toList());
    }
    if (inbox != null) {
      body.put("inbox", inboxes.record(inbox, Map.of()));
    }
    return body;
  }

  private static Map<String, String> member(Workspace work, RestGroup group, Lease lease) {
    return lease.kind() == Kind.MESSAGES
        ? Map.of("queue", work.name(), "token", lease.token())
        : Map.of("topic", work.name(), "group", group.name(), "token", lease.token());
  }

  private static Map<String, Object> member(Workspace work, Output output) {
    return switch (output.kind()) {
      case EVENTS -> work.event(output.id(), output.content());
      case MESSAGES -> work.message(output.id(), output.content());
      case ENVELOPES -> work.envelope(output.id(), output.content());
    };
  }
}
