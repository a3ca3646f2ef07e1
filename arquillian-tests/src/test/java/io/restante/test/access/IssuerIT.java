package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change of {@code restante.jwt.issuer}, after a token of the first issuer was accepted. */
@Tag("slow")
class IssuerIT {
  private final TestPrincipal principal = TestDomain.newDomain().principal();
  private final RestClient admin = RestClient.admin();
  private final String subject = TestDomain.unique("anna");
  private final String next = "https://id.example/realms/" + TestDomain.unique("next");
  private final LiveSettings settings = TestServer.settings();

  private IdentityProvider provider;
  private RestClient ofNext;

  @BeforeEach
  void changeTheIssuer(@TempDir Path directory) {
    accept(IdentityProvider.ISSUER, "KEEP").expect(204);
    Rows.change("DELETE FROM jwt_issuer");
    provider = new IdentityProvider(directory);
    provider.introduce(settings);
    setSubject();
    RestClient.as(provider.token("ec", subject)).get("/whoami").expect(200);

    settings.set("restante.jwt.issuer", next).apply();
    Map<String, Object> claims = IdentityProvider.claims(subject);
    claims.put("iss", next);
    ofNext = RestClient.as(provider.sign("ec", claims));
  }

  @AfterEach
  void restoreTheIssuer() {
    settings.close();
    accept(IdentityProvider.ISSUER, "KEEP");
  }

  @Test
  void anotherIssuerIsRefusedUntilItsSubjectsAreKept() {
    ServerLog log = ServerLog.fromNow();

    ofNext.get("/whoami").expect(401);

    assertThat(log.lines()).anyMatch(line -> line.contains("restantectl issuer accept " + next));
    principal.client().get("/whoami").expect(200);
    Refusals.requireInvalid(admin.put("/admin/issuer", Map.of("issuer", next)), "subjects");
    Refusals.requireInvalid(accept(" ", "KEEP"), "issuer");
    ofNext.get("/whoami").expect(401);

    accept(next, "KEEP").expect(204);
    assertThat(ofNext.get("/whoami").expect(200).text("principalId")).isEqualTo(principal.id());
    provider.introduce(settings);
    RestClient.as(provider.token("ec", subject)).get("/whoami").expect(401);
  }

  @Test
  void allSubjectsAreClearedOnce() {
    ofNext.get("/whoami").expect(401);
    Rows.change(
        "INSERT INTO principal (principal_id, name, kind, subject, policy_epoch, created_at)"
            + " SELECT UUID(), CONCAT(?, '.', seq), 'DEVICE', CONCAT(?, '.', seq), 1, NOW()"
            + " FROM seq_1_to_6000",
        subject,
        subject);
    try {
      accept(next, "CLEAR").expect(204);

      assertThat(Rows.count("SELECT COUNT(subject) FROM principal")).isZero();
    } finally {
      Rows.change("DELETE FROM principal WHERE name LIKE ?", subject + ".%");
    }
    ofNext.get("/whoami").expect(401);
    assertThat(Rows.texts("SELECT detail FROM audit_record WHERE action = 'issuer.accept'"))
        .contains("subjects cleared 5000, issuer " + next);

    setSubject();
    accept(next, "CLEAR").expect(204);
    ofNext.get("/whoami").expect(200);
  }

  private void setSubject() {
    admin.put("/principals/" + principal.id() + "/subject", Map.of("subject", subject)).expect(200);
  }

  private Reply accept(String issuer, String subjects) {
    return admin.put("/admin/issuer", Map.of("issuer", issuer, "subjects", subjects));
  }
}
