package io.restante.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import org.junit.jupiter.api.Test;

class CorsIT {
  private static final String SHOP = "https://shop.example.com";

  private final RestClient page = RestClient.anonymous().with("Origin", SHOP);

  @Test
  void noOriginIsAllowedByDefault() {
    Reply refused = Refusals.require(preflight(page), 403, "FORBIDDEN");

    assertThat(refused.text("detail")).contains("restante.cors.origins");
    assertThat(
            page.withToken(TestServer.adminToken())
                .get("/whoami")
                .expect(200)
                .header("Access-Control-Allow-Origin"))
        .isEmpty();
  }

  @Test
  void listedOriginMayCallAndReadsErrorsToo() {
    try (LiveSettings settings = TestServer.settings()) {
      settings
          .set("restante.cors.origins", "http://localhost:3000, HTTPS://Shop.example.com:443/")
          .apply();

      Reply allowed = preflight(page).expect(204);
      Reply error = page.get("/whoami").expect(401);

      assertThat(allowed.header("Access-Control-Allow-Origin")).hasValue(SHOP);
      assertThat(allowed.header("Access-Control-Allow-Headers")).hasValue("authorization,ce-id");
      assertThat(allowed.header("Access-Control-Allow-Methods").orElseThrow()).contains("PUT");
      assertThat(allowed.header("Access-Control-Allow-Credentials")).isEmpty();
      assertThat(error.header("Access-Control-Allow-Origin")).hasValue(SHOP);
      assertThat(error.header("Access-Control-Expose-Headers").orElseThrow())
          .contains("Date", "ETag", "WWW-Authenticate");
      preflight(page.with("Origin", SHOP + ".example.org")).expect(403);
    }
  }

  private static Reply preflight(RestClient client) {
    return client
        .with("Access-Control-Request-Method", "PUT")
        .with("Access-Control-Request-Headers", "authorization,ce-id")
        .send("OPTIONS", "/domains/main/queues/q", null);
  }
}
