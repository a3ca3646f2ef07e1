package io.restante.test.client.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.test.harness.TestServer;
import io.restante.testkit.ModelProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the set-up of client/sessions/README.md. */
class ChatIT {
  @Test
  void aRegisteredDeviceCanGreetItself(@TempDir Path home) {
    List<String> screen = new CopyOnWriteArrayList<>();
    try (RestanteClient admin = clientWith(TestServer.adminToken())) {
      String id = Chat.register(admin, "device-" + UUID.randomUUID());
      String token = admin.principals().issueToken(id, JsonObject.EMPTY).text("token");

      try (RestanteClient device = clientWith(token)) {
        new Chat(device, new ModelProtocol(), screen::add).greet(id, home, "secret".toCharArray());

        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() -> assertThat(screen).containsExactly("hello"));
      }
    }
  }

  private static RestanteClient clientWith(String token) {
    return RestanteClient.builder()
        .endpoint(TestServer.baseUri().toString())
        .token(() -> token)
        .build();
  }
}
