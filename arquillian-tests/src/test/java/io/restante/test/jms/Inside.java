package io.restante.test.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The archive of a test that runs inside the shared server, and its way to REST from there. */
final class Inside {
  private static final String RESOURCE = "rest.txt";

  private Inside() {}

  static WebArchive archive(Class<?> test, Class<?>... more) {
    return InsideServer.archive(test, more)
        .addClasses(
            Inside.class, RestClient.class, Reply.class, TestDomain.class, TestPrincipal.class)
        .addAsLibraries(
            Stream.of(
                    ObjectMapper.class, JsonFactory.class, JsonProperty.class, JavaTimeModule.class)
                .map(InsideServer::jarOf)
                .toArray(File[]::new))
        .addAsResource(
            new StringAsset(TestServer.baseUri() + " " + TestServer.adminToken()), RESOURCE);
  }

  static RestClient admin() {
    try (InputStream stream = Inside.class.getClassLoader().getResourceAsStream(RESOURCE)) {
      String[] words = new String(stream.readAllBytes(), UTF_8).split(" ", 2);
      return RestClient.at(URI.create(words[0])).withToken(words[1]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static long stored(String queue) {
    return admin()
        .get("/domains/main/queues/" + queue)
        .expect(200)
        .json()
        .path("storedMessages")
        .asLong();
  }
}
