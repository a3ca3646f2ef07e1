package io.restante.test.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The files of the console, as the EAR serves them. */
class FilesIT {
  private final RestClient files = RestClient.at(TestServer.rootUri().resolve("operator"));

  @Test
  void policyAllowsTheImportMapAndNoOtherInlineScript() throws NoSuchAlgorithmException {
    Reply page = files.get("/").expect(200);
    Matcher map =
        Pattern.compile("(?s)<script type=\"importmap\">(.*?)</script>").matcher(page.text());
    assertThat(map.find()).isTrue();
    String hash =
        Base64.getEncoder()
            .encodeToString(
                MessageDigest.getInstance("SHA-256").digest(map.group(1).getBytes(UTF_8)));

    assertThat(page.header("Content-Security-Policy").orElseThrow())
        .contains(
            "default-src 'none'; script-src 'self' 'sha256-" + hash + "';",
            "frame-ancestors 'none'",
            "trusted-types 'none'");
    assertThat(page.header("Referrer-Policy")).hasValue("no-referrer");
    assertThat(Pattern.compile("\"\\.(/lib/[^\"]+)\"").matcher(map.group(1)).results())
        .hasSize(4)
        .map(library -> files.get(library.group(1)).expect(200))
        .allSatisfy(
            script -> {
              assertThat(script.header("Content-Type").orElseThrow()).contains("javascript");
              assertThat(script.header("X-Content-Type-Options")).hasValue("nosniff");
              assertThat(script.header("Cache-Control")).hasValue("no-store");
            });
  }

  @Test
  void apiPageHasAPolicyOfItsOwn() {
    Reply page = files.get("/api/").expect(200);

    assertThat(page.header("Content-Security-Policy").orElseThrow())
        .contains(
            "default-src 'none'; script-src 'self';",
            "connect-src 'self';",
            "frame-ancestors 'none'");
    files.get("/lib/swagger-ui/swagger-ui-bundle.js").expect(200);
    assertThat(files.get("/js/api.js").header("Content-Security-Policy").orElseThrow())
        .contains("trusted-types 'none'");
  }

  @Test
  void rootOfTheApplicationLeadsToThePage() {
    Reply root = RestClient.at(TestServer.rootUri().resolve("/restante")).get("/").expect(302);

    assertThat(root.header("Location").orElseThrow()).endsWith("operator/");
  }

  @Test
  void addressWithoutTheLastSlashLeadsToThePage() {
    assertThat(files.get("").expect(302).header("Location").orElseThrow())
        .endsWith("/restante/operator/");
    files.get("/WEB-INF/web.xml").expect(404);
  }
}
