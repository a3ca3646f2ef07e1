package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An administrator that creates mailboxes and principals, each with an Idempotency-Key. */
final class ResourceCreator implements Worker {

  private final TestDomain domain;
  private final String prefix = TestDomain.unique("made");
  private final RetryingCaller caller;
  private final List<String> mailboxes = new ArrayList<>();
  private final List<String> principals = new ArrayList<>();

  ResourceCreator(TestDomain domain, RetryingCaller caller) {
    this.domain = domain;
    this.caller = caller;
  }

  @Override
  public void step() {
    String name = prefix + "-" + mailboxes.size();
    caller.untilDecided(() -> makeMailbox(name)).reply().expect(201);
    mailboxes.add(name);
    Reply principal = caller.untilDecided(() -> makePrincipal(name)).reply().expect(201);
    principals.add(principal.text("principalId"));
  }

  /** Fails unless all created mailboxes and principals exist. */
  void assertEverythingIsThere() {
    for (String name : mailboxes) {
      domain.mailboxNamed(name).get().expect(200);
    }
    for (int i = 0; i < principals.size(); i++) {
      Reply principal = domain.admin().get("/principals/" + principals.get(i)).expect(200);
      assertThat(principal.text("name")).isEqualTo(prefix + "-" + i);
    }
  }

  private Reply makeMailbox(String name) {
    return domain
        .admin()
        .withKey(name)
        .put("/domains/" + domain.domain() + "/mailboxes/" + name, Map.of());
  }

  private Reply makePrincipal(String name) {
    return domain
        .admin()
        .withKey(name)
        .post("/principals", Map.of("name", name, "kind", "APPLICATION"));
  }
}
