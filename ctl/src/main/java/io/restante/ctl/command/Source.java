package io.restante.ctl.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Texts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A queue, a group or a mailbox, as {@code receive} uses it. */
sealed interface Source {
  static Source of(Api api, Address address) {
    return address.kind() == Kind.MAILBOX ? new Mailbox(api, address) : new Leases(api, address);
  }

  /**
   * Returns the next items.
   *
   * @param complete fail instead of leaving out protected parts
   */
  List<JsonObject> take(int most, int waitSeconds, boolean complete);

  /** Returns how many of the items could not be acknowledged. */
  long acknowledge(List<JsonObject> items);

  /** Makes the items available again. This does not count as an attempt. */
  void release(List<JsonObject> items);

  /** Returns the body in one line, from which the whole body can be restored. */
  String body(JsonObject item);

  /** A queue or a group. */
  record Leases(Api api, Address address) implements Source {
    @Override
    public List<JsonObject> take(int most, int waitSeconds, boolean complete) {
      JsonObject body =
          JsonObject.of(address.kind() == Kind.GROUP ? "maxEvents" : "maxMessages", most)
              .with("maxBytes", 16 << 20)
              .with("waitSeconds", waitSeconds)
              .with("complete", complete);
      return api.call(
              address
                  .post("/receive")
                  .body(body)
                  .withRequestId()
                  .waiting(Duration.ofSeconds(waitSeconds)))
          .objects("deliveries");
    }

    @Override
    public long acknowledge(List<JsonObject> items) {
      return settle("ack", items).stream()
          .filter(item -> !item.text("result").equals("ACKED"))
          .count();
    }

    @Override
    public void release(List<JsonObject> items) {
      settle("release", items);
    }

    @Override
    public String body(JsonObject item) {
      return item.json("payload");
    }

    private List<JsonObject> settle(String verb, List<JsonObject> items) {
      List<JsonObject> tokens =
          items.stream().map(i -> JsonObject.of("token", i.text("token"))).toList();
      return api.call(address.post("/deliveries/" + verb).body(JsonObject.of("items", tokens)))
          .objects("items");
    }
  }

  /** A mailbox, which has no leases. */
  record Mailbox(Api api, Address address) implements Source {
    @Override
    public List<JsonObject> take(int most, int waitSeconds, boolean complete) {
      Request pull =
          address.get("/envelopes").query("limit", most).query("waitSeconds", waitSeconds);
      return api.call(pull.waiting(Duration.ofSeconds(waitSeconds))).objects("envelopes");
    }

    @Override
    public long acknowledge(List<JsonObject> items) {
      List<JsonObject> identities =
          items.stream()
              .map(
                  i ->
                      JsonObject.of("sender", i.text("sender"))
                          .with("messageId", i.text("messageId")))
              .toList();
      return api
          .call(address.post("/acknowledgements").body(JsonObject.of("items", identities)))
          .objects("items")
          .stream()
          .filter(item -> item.text("result").equals("STORAGE_DAMAGED"))
          .count();
    }

    @Override
    public void release(List<JsonObject> items) {}

    @Override
    public String body(JsonObject item) {
      byte[] bytes = Objects.requireNonNullElse(item.bytes("body"), new byte[0]);
      String text = new String(bytes, UTF_8);
      boolean printable = Arrays.equals(bytes, Texts.visible(text).getBytes(UTF_8));
      return printable ? text : JsonObject.of("base64", bytes).toString();
    }
  }
}
