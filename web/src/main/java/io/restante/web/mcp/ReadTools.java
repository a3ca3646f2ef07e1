package io.restante.web.mcp;

import static io.restante.web.mcp.Signature.kind;

import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.queue.QueueAddress;
import io.restante.web.access.WhoAmIResource;
import io.restante.web.domain.DomainResource;
import io.restante.web.json.UnreadJson;
import io.restante.web.mailbox.MailboxListResource;
import io.restante.web.mailbox.MailboxResource;
import io.restante.web.operator.OverviewResource;
import io.restante.web.queue.QueueListResource;
import io.restante.web.queue.QueueResource;
import io.restante.web.queue.administration.DeadLetterResource;
import io.restante.web.queue.administration.ForwardResource;
import io.restante.web.queue.administration.MessageResource;
import io.restante.web.queue.administration.RedriveResource;
import io.restante.web.record.CollectionResource;
import io.restante.web.record.RecordResource;
import io.restante.web.saga.SagaResource;
import io.restante.web.schedule.ScheduleResource;
import io.restante.web.topic.EventResource;
import io.restante.web.topic.TopicListResource;
import io.restante.web.topic.TopicResource;
import io.restante.web.topic.group.DeadEventResource;
import io.restante.web.topic.group.GroupListResource;
import io.restante.web.topic.group.GroupResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The tools that change nothing. */
final class ReadTools {

  private static final Route PAYLOAD = Route.of(MessageResource.class, "payload");

  private ReadTools() {}

  static List<Tool> all(AccessControl access) {
    return List.of(
        whoami(),
        listResources(),
        getResource(),
        listMessages(),
        getMessage(access),
        readEvents(),
        getRecord());
  }

  private static Tool whoami() {
    return new Tool(
        "whoami",
        Tool.Effect.READ,
        """
        Shows your principal and its grants. Use it first, to learn your domains, and after a \
        refusal with FORBIDDEN or NOT_FOUND.
        Example: {}
        """,
        Signature.of(WhoAmIResource.class, "get"),
        RouteCall::send);
  }

  private static Tool listResources() {
    return new Tool(
        "list_resources",
        Tool.Effect.READ,
        """
        Lists the resources of one kind that you may see, with their counters. Use it to find \
        names, or the queues with a backlog or with dead letters. Queues can be sorted by \
        storedMessages, inFlightMessages or deadLetterMessages. Only administrators can list \
        domains. While hasMore is true, pass nextCursor as cursor.
        Example: {"kind": "queue", "domain": "main", "sort": "deadLetterMessages"}
        """,
        Signature.of(
            kind("queue", QueueListResource.class, "list"),
            kind("topic", TopicListResource.class, "list"),
            kind("group", GroupListResource.class, "list"),
            kind("mailbox", MailboxListResource.class, "list"),
            kind("collection", CollectionResource.class, "list"),
            kind("record", RecordResource.class, "list"),
            kind("schedule", ScheduleResource.class, "list"),
            kind("saga", SagaResource.class, "list"),
            kind("domain", DomainResource.class, "list")),
        Pages::read);
  }

  private static Tool getResource() {
    return new Tool(
        "get_resource",
        Tool.Effect.READ,
        """
        Shows the settings, state and counters of one resource. Use it to see whether a queue is \
        paused or full, why a group is idle, why the forward of a queue fails, or how far a \
        redrive job is. consumers shows who receives from a queue, and overview all that fails \
        in a domain. resource is null if there is none, or if you have no grant on it.
        Example: {"kind": "queue", "domain": "main", "queue": "orders"}
        """,
        Signature.of(
            kind("queue", QueueResource.class, "get"),
            kind("topic", TopicResource.class, "get"),
            kind("group", GroupResource.class, "get"),
            kind("mailbox", MailboxResource.class, "get"),
            kind("collection", CollectionResource.class, "get"),
            kind("schedule", ScheduleResource.class, "get"),
            kind("saga", SagaResource.class, "get"),
            kind("forward", ForwardResource.class, "get"),
            kind("consumers", QueueResource.class, "consumers"),
            kind("overview", OverviewResource.class, "get"),
            kind("redrive", RedriveResource.class, "get")),
        call -> call.send().thenApply(result -> result.inField("resource")));
  }

  private static Tool listMessages() {
    return new Tool(
        "list_messages",
        Tool.Effect.READ,
        """
        Lists the messages of a queue, its dead letters, or the dead letters of a consumer group. \
        It shows no payloads, and leases nothing. Use it if a queue does not drain: list the READY \
        messages, and ask get_message why the first one waits. While hasMore is true, pass \
        nextCursor as cursor.
        Example: {"kind": "message", "domain": "main", "queue": "orders", "state": "READY"}
        """,
        Signature.of(
            kind("message", MessageResource.class, "list"),
            kind("deadLetter", DeadLetterResource.class, "list"),
            kind("groupDeadLetter", DeadEventResource.class, "list")),
        Pages::read);
  }

  private static Tool getMessage(AccessControl access) {
    return new Tool(
        "get_message",
        Tool.Effect.READ,
        """
        Shows a message of a queue without leasing it. Use it to learn why a message waits or has \
        failed. notDeliverable has the cause, and its head names an earlier message with the same \
        ordering key that blocks this one. If that one is a dead letter, a redrive or a cancel \
        unblocks the key. After a redrive, it is the last message of its key. With the grant \
        queue:read, content has the payload and the headers of an unfinished message. message \
        is null if there is none.
        Example: {"domain": "main", "queue": "orders", "messageId": "order-17"}
        """,
        Signature.of(MessageResource.class, "inspect"),
        call -> call.send().thenCompose(message -> withContent(call, message, access)));
  }

  /**
   * Adds the content of a message. Without the grant, it does not ask the route, because the
   * refusal would be audited and would count against the caller.
   */
  private static CompletionStage<ToolResult> withContent(
      RouteCall call, ToolResult message, AccessControl access) {
    Map<String, String> names = call.input().values();
    if (message.isRefusal()
        || !access.allows(
            call.http().facts().caller(),
            Capability.QUEUE_READ,
            new QueueAddress(names.get("domain"), names.get("queue")))) {
      return CompletableFuture.completedStage(message.inField("message"));
    }
    return call.to(PAYLOAD)
        .send()
        .thenApply(
            content -> {
              Map<String, UnreadJson> both = new LinkedHashMap<>(Map.of("message", message.body()));
              if (!content.isAbsent()) {
                both.put(content.isRefusal() ? "contentProblem" : "content", content.body());
              }
              return ToolResult.of(both);
            });
  }

  private static Tool readEvents() {
    return new Tool(
        "read_events",
        Tool.Effect.READ,
        """
        Reads the events of a topic with their payloads, oldest first. Use it to see what was \
        published. It moves no consumer group. A page ends at 256 KiB. While hasMore is true, pass \
        nextCursor as cursor, without after and from.
        Example: {"domain": "main", "topic": "orders", "key": "order-17", "limit": 10}
        """,
        Signature.of(EventResource.class, "read"),
        Pages::read);
  }

  private static Tool getRecord() {
    return new Tool(
        "get_record",
        Tool.Effect.READ,
        """
        Reads a record of a collection: its value and its revision. Use it to look up state, and \
        before you change the record with ifRevision. record is null if there is none.
        Example: {"domain": "main", "collection": "stock", "key": "lamp"}
        """,
        Signature.of(RecordResource.class, "get"),
        call -> call.send().thenApply(result -> result.inField("record")));
  }
}
