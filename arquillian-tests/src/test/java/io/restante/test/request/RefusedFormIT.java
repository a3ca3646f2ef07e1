package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests that JAX-RS or the server refuses before a resource gets them. The answers are problem
 * documents, too.
 */
class RefusedFormIT {

  private static final String BODY = "{\"messageId\":\"m\",\"body\":\"\"}";

  private final TestDomain fixture = TestDomain.newDomain();
  private final RestMailbox mailbox = fixture.mailbox();
  private final RestClient admin = fixture.admin();
  private final String submits = mailbox.path() + "/envelopes";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "text/plain",
        "text/json",
        "application/xml",
        "application/octet-stream",
        "application/x-www-form-urlencoded",
        "multipart/form-data; boundary=x",
        "application/json; charset=ISO-8859-1",
        "application/json; charset=utf-16",
        "application/json; charset=nonsense"
      })
  void requestThatIsNotJsonInUtf8IsRefused(String type) {
    Refusals.require(
        admin.with("Content-Type", type).post(submits, BODY), 415, "UNSUPPORTED_MEDIA_TYPE");
    assertThat(mailbox.count()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json",
        "APPLICATION/JSON",
        "application/json; charset=utf-8",
        "application/json;charset=\"UTF-8\""
      })
  void contentTypeOfJsonIsAcceptedInEverySpelling(String type) {
    admin.with("Content-Type", type).post(submits, BODY).expect(201);
  }

  @Test
  void requestWithoutContentTypeIsRefused() {
    try (RawHttp connection = RawHttp.connect(TestServer.baseUri())) {
      connection.send(
          String.join(
              "\r\n",
              "POST " + TestServer.baseUri().getPath() + submits + " HTTP/1.1",
              "Host: localhost",
              "Connection: close",
              "Authorization: Bearer " + TestServer.adminToken(),
              "Content-Length: " + BODY.length(),
              "",
              BODY));
      assertThat(connection.readAll())
          .startsWith("HTTP/1.1 415 ")
          .contains("application/problem+json", "\"UNSUPPORTED_MEDIA_TYPE\"");
    }
    assertThat(mailbox.count()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"garbage", "a/b/c", "/"})
  void malformedMediaTypesAreRefused(String type) {
    Refusals.require(
        admin.with("Content-Type", type).post(submits, BODY), 400, "VALIDATION_FAILED");
    Refusals.require(admin.with("Accept", type).get(submits), 400, "VALIDATION_FAILED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "application/xml", "image/*"})
  void requestThatDoesNotAcceptJsonIsRefused(String accept) {
    Refusals.require(admin.with("Accept", accept).get(submits), 406, "NOT_ACCEPTABLE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*/*",
        "application/*",
        "text/html, application/json;q=0.1",
        "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2"
      })
  void requestThatAcceptsJsonAmongOthersIsServed(String accept) {
    admin.with("Accept", accept).get(submits).expect(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PATCH", "DELETE", "PUT", "FOO", "PROPFIND"})
  void unsupportedMethodIsRefusedWithTheAllowedOnes(String method) {
    Reply refused = admin.send(method, submits, BODY);
    Refusals.require(refused, 405, "NOT_ALLOWED");
    assertThat(refused.header("Allow"))
        .hasValueSatisfying(allow -> assertThat(allow).contains("POST"));
    assertThat(refused.text("detail"))
        .endsWith("Use one of these methods: " + refused.header("Allow").orElseThrow() + ".");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/", "/nothing", "/domains/d/mailboxes", "/domains/d/mailboxes/m/envelopes/1/2",
        "/admin", "/principals/p/tokens/t/u", "//whoami", "/../openapi.json"
      })
  void unknownPathIsNotFound(String path) {
    Refusals.require(admin.get(path), 404, "NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "problem", "v2/whoami", "index.html"})
  void pathsOutsideTheApiAreNotFound(String path) {
    Refusals.require(
        RestClient.at(URI.create(TestServer.rootUri() + path)).get(""), 404, "NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(strings = {"WEB-INF/web.xml", "WEB-INF/", "META-INF/MANIFEST.MF"})
  void filesOfTheArchiveAreNotServed(String path) {
    RestClient.at(URI.create(TestServer.rootUri() + path)).get("").expect(404);
  }

  /** If a misspelt filter were ignored, a list would return everything. */
  @ParameterizedTest
  @ValueSource(strings = {"?stat=PAUSED", "?limit=1&limit=2", "?LIMIT=1", "?limit=1&_=7"})
  void unknownAndRepeatedQueryParametersAreRefused(String query) {
    String list = "/domains/" + fixture.domain() + "/mailboxes";

    assertThat(Refusals.requireInvalid(admin.get(list + query), "The query").text("detail"))
        .endsWith("cursor, limit, prefix, sort, state");
    Refusals.requireInvalid(admin.get("/whoami" + query), "The query");
  }

  @Test
  void pathThatIsNotUtf8IsRefused() {
    Refusals.require(
        admin.get("/domains/" + fixture.domain() + "/mailboxes/%FF"), 400, "VALIDATION_FAILED");
  }

  /**
   * If the server ignored such an encoding, a proxy could see a body where Undertow sees the next
   * request.
   */
  @ParameterizedTest
  @ValueSource(strings = {"xchunked", "chunked, identity", "gzip"})
  void unknownTransferEncodingEndsTheConnection(String encoding) {
    try (RawHttp connection = RawHttp.connect(TestServer.baseUri())) {
      connection.send(
          "POST /restante/v1/whoami HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: "
              + encoding
              + "\r\n\r\nGET /restante/health/live HTTP/1.1\r\nHost: localhost\r\n\r\n");

      assertThat(connection.readStatus()).isEqualTo(400);
      assertThat(connection.readAll()).doesNotContain("HTTP/1.1");
    }
  }

  /** WildFly's own Undertow accepts this end of a head. */
  @Test
  void headThatAProxyMayReadDifferentlyIsRefused() {
    try (RawHttp connection = RawHttp.connect(TestServer.rootUri())) {
      connection.send("GET /restante/health/live HTTP/1.1\r\nHost: a\r\r\r");

      assertThat(connection.readStatus()).isEqualTo(400);
    }
  }

  @Test
  void malformedHttpRequestRevealsNothingAboutTheServer() {
    for (String request :
        new String[] {
          "GET /restante/v1/whoami HTTP/9.9\r\n\r\n",
          "GET /restante/v1/domains/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /restante/v1/whoami HTTP/1.1\r\nHost: localhost\r\nbad header\r\n\r\n",
          "\0\1\2\3\r\n\r\n"
        }) {
      try (RawHttp connection = RawHttp.connect(TestServer.rootUri())) {
        connection.send(request).endOutput();
        assertThat(connection.readAll())
            .doesNotContainIgnoringCase("undertow", "wildfly", "jboss", "exception")
            .doesNotContain("HTTP/1.1 5", "HTTP/1.1 200");
      }
    }
    admin.get("/whoami").expect(200);
  }

  /**
   * With an upgrade, clients could reach Artemis, which executes some commands before it checks a
   * login (version 2.44).
   */
  @ParameterizedTest
  @ValueSource(strings = {"activemq-remoting", "jboss-remoting"})
  void connectionCannotBeUpgradedToAnotherProtocol(String protocol) {
    try (RawHttp connection = RawHttp.connect(TestServer.rootUri())) {
      connection.send(
          """
          GET / HTTP/1.1\r
          Host: localhost\r
          Connection: upgrade\r
          Upgrade: %s\r
          Sec-ActiveMQRemoting-Key: dGhlIHNhbXBsZSBub25jZQ==\r
          Sec-JbossRemoting-Key: dGhlIHNhbXBsZSBub25jZQ==\r
          \r
          """
              .formatted(protocol));
      assertThat(connection.readStatus()).isEqualTo(404);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/wildfly-services/naming/v1/lookup/x"})
  void portOfTheApiServesOnlyTheApi(String path) {
    RestClient.at(TestServer.rootUri().resolve(path)).get("").expect(404);
  }

  @Test
  void answersDoNotNameTheServerSoftware() {
    Reply reply = admin.get("/whoami").expect(200);

    assertThat(reply.headers().map()).doesNotContainKeys("server", "x-powered-by");
    Refusals.requireAsciiHeaders(reply);
  }
}
