package io.restante.ctl.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.ctl.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/",
        "/restante",
        "/restante/v1",
        "/restante/v1/ ",
        "/restante/operator/#/main"
      })
  void eachAddressOfAServerGivesItsApi(String path) {
    assertThat(Endpoint.baseUrl("http://restante" + path, "--url"))
        .isEqualTo("http://restante/restante/v1");
  }

  @Test
  void onlyTheOwnMachineIsReachedWithoutTlsIfTheSchemeIsMissing() {
    assertThat(Endpoint.baseUrl("localhost:1", "--url"))
        .isEqualTo("http://localhost:1/restante/v1");
    assertThat(Endpoint.baseUrl("localhost.example", "--url")).startsWith("https://");
  }

  @Test
  void tokenOfTheDevelopmentServerIsOnlyForItsUrl() throws IOException {
    runFile(".restante", "http://localhost:1/restante/v1");

    assertThat(find(Map.of(), null).token()).isEqualTo("rst_.restante");
    assertThat(find(Map.of(), "localhost:1").token()).isEqualTo("rst_.restante");
    assertThatThrownBy(() -> find(Map.of(), "localhost:2")).hasMessageContaining("no token for");
  }

  @Test
  void dataDirectoryComesBeforeTheWorkingDirectory() throws IOException {
    runFile(".restante", "http://localhost:1");
    runFile("data", "http://localhost:2");

    assertThat(find(Map.of("RESTANTE_DATA_DIR", "data"), null).token()).isEqualTo("rst_data");
  }

  @Test
  void runFileCannotLeadTheTokenOfTheUserToAnotherMachine() throws IOException {
    runFile(".restante", "https://other.example");

    assertThatThrownBy(() -> find(Map.of("RESTANTE_TOKEN", "rst_mine"), null))
        .hasMessageContaining("No server");
  }

  private void runFile(String folder, String url) throws IOException {
    Files.writeString(
        Files.createDirectory(directory.resolve(folder)).resolve("run.json"),
        "{\"baseUrl\": \"%s\", \"adminToken\": \"rst_%s\", \"pid\": 1}".formatted(url, folder));
  }

  private Endpoint find(Map<String, String> environment, String url) {
    OutputStream none = OutputStream.nullOutputStream();
    return Endpoint.find(
        new Terminal(InputStream.nullInputStream(), none, none, environment, directory), url, null);
  }
}
