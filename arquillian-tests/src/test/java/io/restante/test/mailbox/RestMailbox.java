package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A mailbox that one caller uses over REST. Immutable. */
public final class RestMailbox extends RestResource<RestMailbox> {

  private RestMailbox(RestClient caller, String domain, String name) {
    super(caller, domain, name);
  }

  /** Returns a mailbox, which may not exist. The caller is the administrator. */
  public static RestMailbox named(TestDomain domain, String name) {
    return new RestMailbox(domain.admin(), domain.domain(), name);
  }

  @Override
  public RestMailbox as(RestClient other) {
    return new RestMailbox(other, domain, name);
  }

  @Override
  public String resource() {
    return "mailboxes/" + name;
  }

  /** Submits an envelope whose body is its id. */
  public Reply submit(String messageId) {
    return submit(messageId, messageId.getBytes(StandardCharsets.UTF_8));
  }

  public Reply submit(String messageId, byte[] body) {
    return submit(messageId, body, Map.of());
  }

  /** Submits an envelope with more fields, such as {@code ttlSeconds}. */
  public Reply submit(String messageId, byte[] body, Map<String, ?> more) {
    return caller.post(path() + "/envelopes", envelope(messageId, body, more));
  }

  /** Submits envelopes whose bodies are their ids, in this order. Fails if one is not new. */
  public void submitAll(List<String> messageIds) {
    messageIds.forEach(id -> submit(id).expect(201));
  }

  /** Returns the request body of a submit. */
  public static Map<String, Object> envelope(String messageId, byte[] body, Map<String, ?> more) {
    Map<String, Object> request = new LinkedHashMap<>(more);
    request.put("messageId", messageId);
    request.put("body", Base64.getEncoder().encodeToString(body));
    return request;
  }

  /** Reads a page. The query is empty, or for instance {@code limit=3&after=0}. */
  public Reply pull(String query) {
    return caller.get(path() + "/envelopes" + (query.isEmpty() ? "" : "?" + query));
  }

  /** Reads all pages of this size, by cursor. */
  public List<JsonNode> pullAll(int limit) {
    List<JsonNode> envelopes = new ArrayList<>();
    JsonNode page = pull("limit=" + limit).expect(200).json();
    page.path("envelopes").forEach(envelopes::add);
    while (page.path("hasMore").asBoolean()) {
      page =
          pull("limit=" + limit + "&cursor=" + page.path("nextCursor").asText()).expect(200).json();
      page.path("envelopes").forEach(envelopes::add);
    }
    return envelopes;
  }

  /** Returns the ids of all pending envelopes, in order. */
  public List<String> pendingIds() {
    return pullAll(100).stream().map(envelope -> envelope.path("messageId").asText()).toList();
  }

  public long count() {
    return caller.get(path() + "/envelopes/count").expect(200).json().path("count").asLong();
  }

  /** Looks up an envelope of the caller. */
  public Reply status(String messageId) {
    return caller.get(path() + "/envelopes/status?messageId=" + messageId);
  }

  public Reply status(String messageId, String sender) {
    return status(messageId + "&sender=" + sender);
  }

  /** Returns the item that names an envelope in an acknowledgement. */
  public static Map<String, String> identity(String sender, String messageId) {
    return Map.of("sender", sender, "messageId", messageId);
  }

  public Reply acknowledge(List<Map<String, String>> identities) {
    return caller.post(path() + "/acknowledgements", Map.of("items", identities));
  }

  /** Acknowledges envelopes of one sender, and returns the results in order. */
  public List<String> acknowledge(String sender, String... messageIds) {
    return results(
        acknowledge(Arrays.stream(messageIds).map(id -> identity(sender, id)).toList())
            .expect(200));
  }

  /** Does the same without acknowledgement envelopes. */
  public List<String> acknowledgeSilently(String sender, String... messageIds) {
    Object items = Arrays.stream(messageIds).map(id -> identity(sender, id)).toList();
    return results(
        caller.post(path() + "/silent-acknowledgements", Map.of("items", items)).expect(200));
  }

  /** Returns the results of an acknowledgement, in order. */
  public static List<String> results(Reply acknowledgement) {
    List<String> results = new ArrayList<>();
    acknowledgement.json().path("items").forEach(item -> results.add(item.path("result").asText()));
    return results;
  }

  public Reply discard(String sender, String messageId, String reason) {
    return caller.post(
        path() + "/discards", Map.of("sender", sender, "messageId", messageId, "reason", reason));
  }

  /** Reads a page of the senders. The query is empty, or for instance {@code limit=3}. */
  public Reply senders(String query) {
    return caller.get(path() + "/senders" + (query.isEmpty() ? "" : "?" + query));
  }

  /** Discards a batch of the envelopes of a sender, as an administrator. */
  public Reply discardOf(String sender, long after, long through) {
    return caller.post(
        path() + "/senders/discard",
        Map.of("sender", sender, "afterSequence", after, "throughSequence", through));
  }

  /** Fails unless the server's check finds that all counters match the rows. */
  public void requireConsistent() {
    Reply check = caller.post("/admin/check", Map.of("domain", domain, "mailboxPattern", name));
    assertThat(check.expect(200).json().required("inconsistent")).isEmpty();
  }

  public Reply drain(int limit) {
    return caller.send("POST", path() + "/drain?limit=" + limit, null);
  }

  /** Moves the envelope with this sequence to the quarantine. */
  public Reply quarantine(long sequence) {
    return caller.send("POST", path() + "/envelopes/" + sequence + "/quarantine", null);
  }

  /** Reads a page of the quarantine. The query is empty, or for instance {@code limit=3}. */
  public Reply quarantined(String query) {
    return caller.get(path() + "/quarantine" + (query.isEmpty() ? "" : "?" + query));
  }

  /** Moves an envelope from the quarantine back to the mailbox. */
  public Reply release(long sequence) {
    return caller.send("POST", path() + "/quarantine/" + sequence + "/release", null);
  }

  /** Deletes an envelope from the quarantine. */
  public Reply drop(long sequence) {
    return caller.delete(path() + "/quarantine/" + sequence);
  }

  /** Returns the ids of the envelopes of a page or drain, in order. */
  public static List<String> ids(Reply page) {
    List<String> ids = new ArrayList<>();
    page.expect(200).json().path("envelopes").forEach(e -> ids.add(e.path("messageId").asText()));
    return ids;
  }
}
