package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.mailbox.Acknowledgements;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.RowsRead;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rows that the lists of a fleet read. Each device has a mailbox, and may submit to a hub. */
@Tag("slow")
class ListCostsIT {
  private static final int DEVICES = 5_000;
  private static final String PREFIX = TestDomain.unique("fleet") + "-";
  private static final String NAME = "CONCAT('%s', LPAD(seq, 4, '0'))".formatted(PREFIX);
  private static final String OF_FLEET = " name LIKE '" + PREFIX + "%'";

  private static TestDomain domain;
  private final RestClient admin = RestClient.admin();

  @BeforeAll
  static void insertFleet() {
    Timers.suspendScans();
    domain = TestDomain.newDomain();
    Rows.change(
        """
        INSERT INTO mailbox (domain_id, name, retention, max_pending_count, max_pending_bytes,
          max_envelope_bytes, acknowledgements, next_sequence, pending_count, pending_bytes, created_at)
        SELECT d.id, %s, 'UNTIL_FINALIZED', 10, 100000, 10000, '%s', 1, 0, 0, NOW()
          FROM domain d, seq_1_to_%d WHERE d.name = ?
        """
            .formatted(NAME, Acknowledgements.NONE, DEVICES),
        domain.domain());
    Rows.change(
        "INSERT INTO principal (principal_id, name, kind, policy_epoch, created_at)"
            + " SELECT UUID(), %s, 'DEVICE', 1, NOW() FROM seq_1_to_%d".formatted(NAME, DEVICES));
    String grant =
        "INSERT INTO access_grant (principal, domain, capability, resource) SELECT id, ?, ";
    String fleet = " FROM principal WHERE" + OF_FLEET;
    Rows.change(grant + "'mailbox:receive', CONCAT('mailboxes/', name)" + fleet, domain.domain());
    Rows.change(grant + "'mailbox:submit', 'mailboxes/hub*'" + fleet, domain.domain());
    Rows.change(
        "INSERT INTO device (domain_id, name, principal, mailbox_id) SELECT m.domain_id, name, p.id, m.id"
            + " FROM mailbox m STRAIGHT_JOIN principal p USING (name) WHERE"
            + OF_FLEET);
  }

  @AfterAll
  static void deleteFleet() {
    try {
      Rows.change("DELETE FROM access_grant WHERE domain = ?", domain.domain());
      Rows.change("DELETE FROM principal WHERE" + OF_FLEET);
      Rows.change("DELETE FROM mailbox WHERE" + OF_FLEET);
    } finally {
      Timers.activateScans();
    }
  }

  @Test
  void onlyTheFirstPageCountsTheMailboxes() {
    long before = RowsRead.ofTable("mailbox");

    assertThat(all(mailboxes() + "?limit=50", "mailboxes", "mailbox")).isEqualTo(fleet());

    // A count for each page would be 100 rows for each mailbox.
    requireRows("mailboxes", RowsRead.ofTable("mailbox") - before, 10 * DEVICES);
  }

  @Test
  void eachPageOfDevicesReadsOnlyItsRows() {
    long before = RowsRead.ofTable("device");

    assertThat(all("/domains/" + domain.domain() + "/devices?limit=50", "devices", "name"))
        .isEqualTo(fleet());

    requireRows("devices", RowsRead.ofTable("device") - before, 3 * DEVICES);
  }

  @Test
  void listShowsTheGrantsOnRequestButNotThoseOfAnEnrolledDevice() {
    TestDomain other = TestDomain.newDomain();
    String sender = other.sender().id();
    admin.put("/domains/" + other.domain() + "/devices/ann", "{}").expect(201);
    String path = "/principals?kind=DEVICE&resource=mailboxes/ann&domain=" + other.domain();

    assertThat(admin.get(path).expect(200).json().findValues("grants")).isEmpty();
    JsonNode page = admin.get(path + "&grants=true").expect(200).json();

    assertThat(page.path("principals"))
        .filteredOn(each -> each.at("/device/domain").asText().equals(other.domain()))
        .singleElement()
        .matches(device -> !device.has("grants"));
    assertThat(page.findValues("grants"))
        .contains(admin.get("/principals/" + sender + "/grants").json().required("grants"));
  }

  @Test
  void onlyTheFirstPageCountsThePrincipals() {
    for (String filter : List.of("", "&kind=DEVICE", "&grants=true")) {
      long before = rowsOfAccess();

      assertThat(principals("prefix=" + PREFIX + filter)).isEqualTo(fleet());

      requireRows("principals" + filter, rowsOfAccess() - before, 6 * DEVICES);
    }
  }

  @Test
  void accessToOneMailboxReadsOnlyItsGrants() {
    String name = fleet().get(1234);
    for (String filter : List.of("", "&kind=DEVICE", "&kind=DEVICE&prefix=" + PREFIX)) {
      long before = rowsOfAccess();

      JsonNode page = admin.get("/principals?" + access(name) + filter).expect(200).json();

      requireRows("access" + filter, rowsOfAccess() - before, DEVICES / 5);
      assertThat(page.findValuesAsText("name"))
          .filteredOn(each -> each.startsWith(PREFIX))
          .containsExactly(name);
    }
  }

  @Test
  void grantOfAWholeFleetIsListedInOnePass() {
    long before = rowsOfAccess();

    assertThat(principals(access("hub") + "&kind=DEVICE&prefix=" + PREFIX)).isEqualTo(fleet());

    requireRows("fleet with access", rowsOfAccess() - before, 25 * DEVICES);
    assertThat(total(admin, "/principals?kind=DEVICE&" + access("hub"))).isGreaterThan(DEVICES - 1);
  }

  @Test
  void firstPageOfASmallFleetDoesNotPassTheNamesOfALargeOne() {
    String other = TestDomain.newDomain().domain();
    Rows.change(
        "INSERT INTO access_grant (principal, domain, capability, resource)"
            + " SELECT id, ?, 'mailbox:submit', 'mailboxes/hub' FROM principal WHERE"
            + OF_FLEET
            + " ORDER BY name DESC LIMIT 600",
        other);
    try {
      long before = rowsOfAccess();

      JsonNode page =
          admin.get("/principals?kind=DEVICE&resource=mailboxes/hub&domain=" + other).json();

      requireRows("small fleet", rowsOfAccess() - before, 7 * 600);
      assertThat(page.findValuesAsText("name"))
          .filteredOn(each -> each.startsWith(PREFIX))
          .startsWith(fleet().get(DEVICES - 600));
    } finally {
      Rows.change("DELETE FROM access_grant WHERE domain = ?", other);
    }
  }

  @Test
  void applicationsWithAccessAreFoundWithoutReadingTheFleet() {
    long before = rowsOfAccess();

    admin.get("/principals?kind=APPLICATION&" + access("hub")).expect(200);

    requireRows("applications with access", rowsOfAccess() - before, DEVICES);
  }

  @Test
  void cursorGivesItsTotalToNoOtherCallerOrFilter() {
    String narrow = "mailboxes/" + PREFIX + "000*";
    RestClient colleague = domain.principal(domain.grant("mailbox:inspect", narrow)).client();
    String ofMailboxes = next(mailboxes() + "?limit=1");
    String ofPrincipals = next("/principals?limit=1&prefix=" + PREFIX);

    assertThat(total(admin, ofMailboxes)).isEqualTo(DEVICES);
    assertThat(total(colleague, ofMailboxes)).isEqualTo(9);
    assertThat(total(admin, ofPrincipals)).isEqualTo(DEVICES);
    assertThat(total(admin, ofPrincipals + "&kind=OPERATOR")).isZero();
  }

  /** Release 7 takes the total in a cursor for a part of the last name, however long that is. */
  @Test
  void databaseSortsATotalDirectlyAfterItsName() {
    for (String name : List.of(fleet().get(7), fleet().get(7) + "x".repeat(105))) {
      assertThat(
              Rows.texts(
                  "SELECT name FROM principal WHERE name > ? ORDER BY name LIMIT 1",
                  name + " 5000 0123456789abcdef"))
          .containsExactly(fleet().get(8));
    }
  }

  private List<String> principals(String query) {
    return all("/principals?limit=50&" + query, "principals", "name");
  }

  private List<String> all(String path, String list, String field) {
    List<String> names = new ArrayList<>();
    String cursor = "";
    JsonNode page;
    do {
      page = admin.get(path + cursor).expect(200).json();
      if (!list.equals("devices")) {
        assertThat(page.path("total").asInt()).isEqualTo(DEVICES);
      }
      page.path(list).forEach(item -> names.add(item.path(field).asText()));
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return names;
  }

  private String next(String path) {
    return path + "&cursor=" + admin.get(path).expect(200).text("nextCursor");
  }

  private static int total(RestClient caller, String path) {
    return caller.get(path).expect(200).json().required("total").asInt();
  }

  private static void requireRows(String what, long read, long limit) {
    assertThat(read).as("rows for %s", what).isLessThan(limit);
  }

  private static long rowsOfAccess() {
    return RowsRead.ofTable("principal") + RowsRead.ofTable("access_grant");
  }

  private static String mailboxes() {
    return "/domains/" + domain.domain() + "/mailboxes";
  }

  private static String access(String mailbox) {
    return "domain=" + domain.domain() + "&resource=mailboxes/" + mailbox;
  }

  private static List<String> fleet() {
    return IntStream.rangeClosed(1, DEVICES).mapToObj(i -> PREFIX + "%04d".formatted(i)).toList();
  }
}
