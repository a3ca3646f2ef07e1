package io.restante.test.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.RestanteClient;
import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.key.StorageKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * A client that {@link ReleasedSessionsIT} loads with the jars of a release. So it has only types
 * of the JDK in its interface.
 */
public final class ReleasedChat implements Function<List<String>, String>, AutoCloseable {
  private final RestanteClient client;
  private final SecureMessageClient chat;

  public ReleasedChat(String endpoint, String token, String domain, Path directory) {
    client = RestanteClient.builder().endpoint(endpoint).token(() -> token).build();
    chat =
        SecureMessageClient.builder(client)
            .domain(domain)
            .protocol(new OneTimeKeyProtocol())
            .store(
                directory.resolve("chat.db"),
                StorageKeys.pkcs12(directory.resolve("chat.p12"), "password".toCharArray()))
            .start();
  }

  /** Runs a command with its arguments. */
  @Override
  public String apply(List<String> words) {
    try {
      return switch (words.get(0)) {
        case "send" -> chat.send(words.get(1), words.get(2).getBytes(UTF_8)).toString();
        case "retry" -> Integer.toString(chat.retry(words.get(1)));
        case "commit" -> chat.commit(words.get(1), UUID.fromString(words.get(2))).status().name();
        case "unacknowledged" ->
            Integer.toString(chat.pendingSent(null, 10, null).messages().size());
        case "pending" ->
            String.join(
                ",",
                chat.pendingReceived(null, 10, null).messages().stream()
                    .map(message -> new String(message.plaintext(), UTF_8))
                    .toList());
        default -> throw new IllegalArgumentException(words.get(0));
      };
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
