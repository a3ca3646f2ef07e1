package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backend sends jobs to a device, and its support asks what became of them. */
@Tag("slow")
class OutcomeCommandsIT {
  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;

  @Test
  void jobIsReplacedListedAndLookedUp() {
    Ctl admin = Ctl.of(domain, directory);
    TestPrincipal dispatch = domain.principalWith("mailbox:submit", "queue:enqueue");
    TestPrincipal inspector = domain.principal();
    String name = nameOf(dispatch);
    Ctl backend = admin.with("RESTANTE_TOKEN", dispatch.token());
    Ctl support = admin.with("RESTANTE_TOKEN", inspector.token());
    String grant =
        """
        principals:
          %s:
            kind: DEVICE
            grants:
              - {domain: %s, capability: "mailbox:inspect", resource: "mailboxes/d-*"}
        """;
    admin.reading(grant.formatted(nameOf(inspector), domain.domain())).ok("apply -");
    admin.ok("create queue outcomes");
    admin.ok("create mailbox office --set acknowledgements=OUTCOME");
    admin.ok("device enrol d-17 --set acknowledgements=OUTCOME");
    String send = "send mailboxes/d-17 go --replace-key job --report-to outcomes --id ";

    backend.ok(send + "v1");
    backend.ok(send + "v2");
    backend.ok("send mailboxes/office hello");

    assertThat(backend.ok(send + "v1")).contains("A later envelope has replaced it.");
    assertThat(backend.ok("show envelope d-17 v1")).containsPattern("outcome +REPLACED");
    assertThat(support.json("list pending-envelopes").findValuesAsText("messageId"))
        .containsExactly("v2");
    assertThat(support.json("list pending-envelopes --accepted-before 1d").required("envelopes"))
        .isEmpty();
    assertThat(support.ok("list senders d-17")).contains(dispatch.id()).doesNotContain(name);
    assertThat(admin.ok("list pending-envelopes --sender " + name))
        .hasLineCount(3)
        .contains("office", name);

    admin.ok("receive mailboxes/d-17");

    assertThat(support.ok("show envelope d-17 v2 --sender " + dispatch.id()))
        .containsPattern("outcome +ACKNOWLEDGED");
    assertThat(admin.ok("show envelope d-17 v2 --sender " + name))
        .containsPattern("senderName +" + name);
    assertThat(admin.run("show envelope d-17 v2").expect(4).err()).contains("--sender");
    String definitions = admin.ok("export -d " + domain.domain());
    assertThat(definitions).contains("OUTCOME");
    admin.reading(definitions).ok("diff -");
  }

  private String nameOf(TestPrincipal principal) {
    return domain.admin().get("/principals/" + principal.id()).text("name");
  }
}
