package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.record.RecordAddress;
import io.restante.record.WriteOptions;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Up to 100 changes in one domain that commit together. It is immutable: each method returns a
 * command with one more member.
 */
public final class AtomicCommand {
  private static final AtomicCommand EMPTY = new AtomicCommand(List.of(), JsonObject.EMPTY);
  private static final String INBOX = "inbox";

  private final List<Member> members;
  private final JsonObject options;

  private record Member(String list, String domain, JsonObject json) {}

  private AtomicCommand(List<Member> members, JsonObject options) {
    this.members = members;
    this.options = options;
  }

  /** Returns a command without members. */
  public static AtomicCommand create() {
    return EMPTY;
  }

  public AtomicCommand enqueue(OutgoingMessage message) {
    return add("messages", message.queue().domain(), ItemJson.item(message));
  }

  public AtomicCommand publish(OutgoingEvent event) {
    return add("events", event.topic().domain(), ItemJson.item(event));
  }

  public AtomicCommand submit(Submission envelope) {
    return add("envelopes", envelope.mailbox().domain(), ItemJson.item(envelope));
  }

  /** Stores a JSON value in a record. */
  public AtomicCommand put(RecordAddress record, String value, WriteOptions write) {
    return add(
        "records",
        record.collection().domain(),
        json(record)
            .withJson("value", value)
            .with("ifRevision", write.ifRevision())
            .with("ttlSeconds", write.ttlSeconds()));
  }

  /** Deletes a record. If {@code ifRevision} is not null, the record must have this revision. */
  public AtomicCommand delete(RecordAddress record, Long ifRevision) {
    return add(
        "records",
        record.collection().domain(),
        json(record).with("delete", true).with("ifRevision", ifRevision));
  }

  /** Begins a saga: see {@link SagaRequests#begin}. */
  public AtomicCommand begin(SagaAddress saga, SagaChange change) {
    return change(saga, 0, change);
  }

  /** Changes a saga: see {@link SagaRequests#change}. */
  public AtomicCommand change(SagaAddress saga, long revision, SagaChange change) {
    return addSaga(saga, revision, DueJson.json(change));
  }

  /** Completes a saga: see {@link SagaRequests#complete}. */
  public AtomicCommand complete(SagaAddress saga, long revision, String data) {
    return addSaga(saga, revision, DueJson.data(data).with("complete", true));
  }

  /** Cancels a saga: see {@link SagaRequests#cancel}. */
  public AtomicCommand cancel(SagaAddress saga, long revision, String data) {
    return addSaga(saga, revision, DueJson.data(data).with("cancel", true));
  }

  public AtomicCommand acknowledge(QueueAddress queue, String token) {
    return add("acks", queue.domain(), JsonObject.of("queue", queue.queue()).with("token", token));
  }

  public AtomicCommand acknowledge(GroupAddress group, String token) {
    return add(
        "acks",
        group.domain(),
        JsonObject.of("topic", group.topic().topic())
            .with("group", group.group())
            .with("token", token));
  }

  /** Redrives a dead letter, if it has the version that {@link QueueRequests#findMessage} shows. */
  public AtomicCommand redrive(
      QueueAddress queue, String messageId, long stateVersion, int generation) {
    return addChange("REDRIVE", queue, messageId, stateVersion, generation);
  }

  /** Cancels a message, if it has this version. */
  public AtomicCommand cancel(
      QueueAddress queue, String messageId, long stateVersion, int generation) {
    return addChange("CANCEL", queue, messageId, stateVersion, generation);
  }

  /** Parks a message that waits for room among the dead letters, if it has this version. */
  public AtomicCommand park(
      QueueAddress queue, String messageId, long stateVersion, int generation) {
    return addChange("PARK", queue, messageId, stateVersion, generation);
  }

  /**
   * Removes the events of a topic up to and including a position.
   *
   * @param expectedGeneration the generation that the topic must have, or null
   */
  public AtomicCommand purge(TopicAddress topic, long through, Long expectedGeneration) {
    return add(
        "purges",
        topic.domain(),
        JsonObject.of("topic", topic.topic())
            .with("through", through)
            .with("expectedGeneration", expectedGeneration));
  }

  /**
   * Lets the command have its effects only once for this record.
   *
   * @param digest identifies the work; or null to identify it by the members
   */
  public AtomicCommand inbox(RecordAddress record, String digest) {
    return add(INBOX, record.collection().domain(), json(record).with("digest", digest));
  }

  /** Makes a refusal final, so that a delayed copy of the request cannot commit later. */
  public AtomicCommand keepRefusals() {
    return new AtomicCommand(members, options.with("keepRefusals", true));
  }

  /**
   * Returns the request. If it acknowledges a message of a queue, the server recognizes it without
   * a key.
   */
  public Request toRequest() {
    JsonObject body = options;
    for (String list : members.stream().map(Member::list).distinct().toList()) {
      List<JsonObject> items = itemsOf(list);
      body = body.with(list, list.equals(INBOX) ? items.get(items.size() - 1) : items);
    }
    Request request =
        Request.post(
                "/domains/{}/commands", ItemJson.domainOf(members.stream().map(Member::domain)))
            .body(body);
    return !options.has("keepRefusals")
            && itemsOf("acks").stream().anyMatch(ack -> ack.has("queue"))
        ? request.withoutKey()
        : request;
  }

  private List<JsonObject> itemsOf(String list) {
    return members.stream().filter(member -> member.list().equals(list)).map(Member::json).toList();
  }

  private AtomicCommand addChange(
      String action, QueueAddress queue, String messageId, long stateVersion, int generation) {
    return add(
        "messageChanges",
        queue.domain(),
        JsonObject.of("queue", queue.queue())
            .with("messageId", messageId)
            .with("action", action)
            .with("expectedStateVersion", stateVersion)
            .with("expectedGeneration", generation));
  }

  private AtomicCommand addSaga(SagaAddress saga, long revision, JsonObject json) {
    return add("sagas", saga.domain(), json.with("saga", saga.saga()).with("ifRevision", revision));
  }

  private AtomicCommand add(String list, String domain, JsonObject json) {
    return new AtomicCommand(
        Stream.concat(members.stream(), Stream.of(new Member(list, domain, json))).toList(),
        options);
  }

  private static JsonObject json(RecordAddress record) {
    return JsonObject.of("collection", record.collection().collection()).with("key", record.key());
  }
}
