package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A list of resources. It contains each resource that the caller may read with a single {@code
 * GET}, with at least the same fields.
 */
public interface ListContract {

  /** Some names differ only by case, or by a character that is a wildcard in SQL patterns. */
  List<String> NAMES =
      List.of(
          "ORDERS",
          "Orders",
          "Orders.eu",
          "orders",
          "orders.eu",
          "orders.us",
          "orders_eu",
          "orders~",
          "ordersXeu",
          "stock");

  String INCONSISTENT = "Orders.eu";

  TestDomain domain();

  /** Returns the name of the kind's table, which is also its field in answers: {@code queue}. */
  String kind();

  /** Returns the name of the list: {@code queues}. */
  String collection();

  /** Returns a capability that lets a caller read a single resource. */
  String reader();

  /** Returns a capability that only lets a caller send. */
  String sender();

  /** Returns the action in the audit record of a refused list. */
  default String refusedAction() {
    return kind() + ".manage";
  }

  /** Returns the fields that the list can be sorted by, without {@code name}. */
  List<String> numbers();

  /** Creates a resource and makes the numbers differ. Returns true if it is paused. */
  boolean create(String name, int index);

  /** Returns an update that marks a resource as inconsistent, with %d for its key. */
  String inconsistent();

  @AfterEach
  default void repair() {
    domain()
        .admin()
        .post("/admin/check/repair", Map.of("domain", domain().domain(), kind(), INCONSISTENT));
  }

  @Test
  @Tag("slow")
  default void listMatchesTheSingleResourcesForEachCallerFilterAndOrder() {
    List<String> paused = new ArrayList<>();
    for (int i = 0; i < NAMES.size(); i++) {
      if (create(NAMES.get(i), i)) {
        paused.add(NAMES.get(i));
      }
    }
    ResourceRows.of(kind(), domain().domain(), INCONSISTENT).change(inconsistent());
    Map<String, Predicate<String>> filters =
        Map.of(
            "", name -> true,
            "&prefix=", name -> true,
            "&prefix=orders", name -> name.startsWith("orders"),
            "&prefix=orders.", name -> name.startsWith("orders."),
            "&prefix=orders_", name -> name.startsWith("orders_"),
            "&prefix=Orders&state=RUNNING", "Orders"::equals,
            "&state=RUNNING", name -> !paused.contains(name) && !name.equals(INCONSISTENT),
            "&state=PAUSED", paused::contains,
            "&state=INCONSISTENT", INCONSISTENT::equals);
    for (RestClient caller : callers()) {
      List<JsonNode> readable =
          NAMES.stream()
              .map(name -> caller.get(path() + "/" + name))
              .filter(reply -> reply.status() == 200)
              .map(Reply::json)
              .toList();
      filters.forEach(
          (filter, matches) ->
              requireEqual(
                  readable.stream().filter(single -> matches.test(name(single))).toList(),
                  caller,
                  filter));
    }
  }

  private List<RestClient> callers() {
    return Stream.of(
            List.of(grant("admin", "*")),
            List.of(grant(reader(), collection() + "/orders.*"), grant("admin", "nothing")),
            List.of(
                grant(reader(), collection() + "/ord*"),
                grant(reader(), collection() + "/orders.eu"),
                grant("admin", collection() + "/Orders")),
            List.of(new TestDomain.Grant("*", reader(), collection() + "*")),
            List.of(grant(sender(), "*")),
            List.of(grant(reader(), "elsewhere/*"), grant(reader(), collection() + "/")))
        .map(grants -> domain().principal(grants.toArray(TestDomain.Grant[]::new)).client())
        .toList();
  }

  private void requireEqual(List<JsonNode> expected, RestClient caller, String filter) {
    List<JsonNode> byName = read(caller, "limit=4" + filter, expected.size());
    assertThat(byName.stream().map(this::name))
        .as(filter)
        .containsExactlyElementsOf(expected.stream().map(this::name).sorted().toList());
    for (JsonNode item : byName) {
      JsonNode single =
          expected.stream().filter(one -> name(one).equals(name(item))).findFirst().orElseThrow();
      // Only the route of one resource has these fields.
      assertThat(item.properties())
          .containsAll(
              single
                  .<ObjectNode>deepCopy()
                  .<ObjectNode>without(List.of("oldestSeconds", "lastSequence", "lastGroup"))
                  .properties());
    }
    for (String number : numbers()) {
      Comparator<JsonNode> order =
          Comparator.comparingLong((JsonNode item) -> -item.path(number).longValue())
              .thenComparing(this::name);
      // Values from samples may change between two reads.
      assertThat(read(caller, "limit=3&sort=" + number + filter, expected.size()))
          .as(number + filter)
          .extracting(this::name)
          .isEqualTo(byName.stream().sorted(order).map(this::name).toList());
    }
  }

  /** Reads all pages. */
  private List<JsonNode> read(RestClient caller, String query, int total) {
    List<JsonNode> items = new ArrayList<>();
    JsonNode page = caller.get(path() + "?" + query).expect(200).json();
    page.path(collection()).forEach(items::add);
    while (page.path("hasMore").asBoolean()) {
      assertThat(page.path("total").asInt()).isEqualTo(total);
      page = caller.get(path() + "?" + query + "&cursor=" + cursor(page)).expect(200).json();
      page.path(collection()).forEach(items::add);
    }
    assertThat(page.path("total").asInt(-1)).isEqualTo(total);
    assertThat(page.has("nextCursor")).isFalse();
    return items;
  }

  @Test
  @Tag("slow")
  default void pagingShowsEachResourceOnceWhileOthersAreCreatedAndDeleted() {
    RestClient admin = domain().admin();
    List<String> sorts = Stream.concat(Stream.of("name"), numbers().stream()).toList();
    for (String sort : sorts) {
      for (int i = 0; i < 8; i++) {
        create(sort + i, i);
      }
      String query = path() + "?limit=2&prefix=" + sort + "&sort=" + sort;
      List<String> expected = names(admin.get(query.replace("limit=2", "limit=100")));
      List<String> read = new ArrayList<>();
      Reply page = admin.get(query).expect(200);
      read.addAll(names(page));
      while (page.json().path("hasMore").asBoolean()) {
        create(sort + "." + read.size(), 0);
        create(sort + "~" + read.size(), 7);
        admin.delete(path() + "/" + read.get(read.size() - 1) + "?force=true").expect(204);
        page = admin.get(query + "&cursor=" + cursor(page.json())).expect(200);
        read.addAll(names(page));
      }
      assertThat(read.stream().filter(expected::contains)).as(sort).isEqualTo(expected);
      assertThat(read).doesNotHaveDuplicates();
    }
  }

  @Test
  default void cursorIsValidForItsListAndFilterOnlyButForEveryCaller() {
    for (int i = 0; i < 3; i++) {
      create("r" + i, 0);
    }
    RestClient admin = domain().admin();
    String cursor = cursor(admin.get(path() + "?limit=1&state=RUNNING").expect(200).json());
    String other = collection().equals("queues") ? "mailboxes" : "queues";
    RestClient colleague = domain().principal(grant(reader(), collection() + "/r2")).client();

    assertThat(names(colleague.get(path() + "?sort=name&prefix=&state=RUNNING&cursor=" + cursor)))
        .containsExactly("r2");
    for (String list :
        List.of(
            path() + "?",
            path() + "?state=PAUSED&",
            path() + "?state=RUNNING&prefix=r&",
            path() + "?state=RUNNING&sort=" + numbers().get(0) + "&",
            "/domains/" + domain().domain() + "/" + other + "?state=RUNNING&",
            "/domains/main/" + collection() + "?state=RUNNING&")) {
      Refusals.require(admin.get(list + "cursor=" + cursor), 400, "CURSOR_INVALID");
    }
    Refusals.require(admin.get(path() + "?cursor=AAAA"), 400, "CURSOR_INVALID");
  }

  @Test
  default void invalidQueryParametersAreRefused() {
    RestClient admin = domain().admin();
    for (String prefix :
        List.of("%25", "%5C", "%27", "%22", "%00", "*", "a%20OR%201", "%C3%A4", "a/b")) {
      Refusals.requireInvalid(admin.get(path() + "?prefix=" + prefix), "prefix");
    }
    Refusals.requireInvalid(admin.get(path() + "?prefix=" + "a".repeat(10_000)), "prefix");
    Refusals.requireInvalid(admin.get(path() + "?state=running"), "state");
    Refusals.requireInvalid(admin.get(path() + "?sort=domain"), "sort");
    Refusals.requireInvalid(admin.get(path() + "?limit=0"), "limit");
    Refusals.requireInvalid(admin.get(path() + "?limit=101"), "limit");
  }

  @Test
  default void domainWithoutAGrantIsNotFoundLikeAnUnknownDomain() {
    RestClient stranger = domain().principal(grant(reader(), "*")).client();
    String foreign = "/domains/" + TestDomain.newDomain().domain() + "/" + collection();

    Reply refused = Refusals.require(stranger.get(foreign), 404, "NOT_FOUND");
    Reply unknown = stranger.get("/domains/no.such.domain/" + collection());
    Reply unknownToAll = domain().admin().get("/domains/no.such.domain/" + collection());

    assertThat(Refusals.withoutRequestId(unknown)).isEqualTo(Refusals.withoutRequestId(refused));
    assertThat(Refusals.withoutRequestId(unknownToAll))
        .isEqualTo(Refusals.withoutRequestId(refused));
    assertThat(
            Rows.texts(
                "SELECT action, resource, outcome FROM audit_record WHERE request_id = ?",
                refused.text("requestId")))
        .containsExactly(refusedAction() + " " + collection() + " NOT_FOUND");
  }

  private TestDomain.Grant grant(String capability, String resource) {
    return domain().grant(capability, resource);
  }

  private String path() {
    return "/domains/" + domain().domain() + "/" + collection();
  }

  private String name(JsonNode item) {
    return item.path(kind()).asText();
  }

  private List<String> names(Reply page) {
    return page.expect(200).json().path(collection()).findValuesAsText(kind());
  }

  private static String cursor(JsonNode page) {
    return page.path("nextCursor").asText();
  }
}
