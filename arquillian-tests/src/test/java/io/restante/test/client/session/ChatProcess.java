package io.restante.test.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.RestanteClient;
import io.restante.client.session.SecureMessage;
import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.SessionListener;
import io.restante.client.session.key.StorageKeys;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.UUID;

/**
 * The application that {@link KilledChatIT} kills. It sends, receives and rotates keys, and prints
 * each confirmed step.
 */
public final class ChatProcess {
  static final int MESSAGES = 10;

  private ChatProcess() {}

  /** Takes endpoint, domain, peer and the number of the first message. Ends with its input. */
  public static void main(String[] args) throws IOException {
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(args[0])
            .token(() -> System.getenv("RESTANTE_TOKEN"))
            .build()) {
      SecureMessageClient chat =
          SecureMessageClient.builder(client)
              .domain(args[1])
              .protocol(new OneTimeKeyProtocol())
              .store(Path.of("chat.db"), keysIn(Path.of(".")))
              .handler(ChatProcess::handle)
              .listener(
                  new SessionListener() {
                    @Override
                    public void submitted(String peer, UUID id) {
                      System.out.println("submitted " + id);
                    }

                    @Override
                    public void rejected(EnvelopeIdentity envelope, Exception failure) {
                      System.out.println("rejected " + failure);
                    }
                  })
              .start();
      int first = Integer.parseInt(args[3]);
      for (int number = first; number < first + MESSAGES; number++) {
        chat.send(args[2], Integer.toString(number).getBytes(UTF_8));
        System.out.println("sent " + number);
        chat.rotateKeys();
      }
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }

  static StorageKeys keysIn(Path directory) {
    return StorageKeys.pkcs12(directory.resolve("chat.p12"), "password".toCharArray());
  }

  private static void handle(SecureMessage message) {
    System.out.println("handling " + message.id());
    if (message.sequence() % 2 == 0) {
      message.commit();
    } else {
      message.discard(DiscardReason.OTHER);
    }
    System.out.println("finalized " + message.id());
  }
}
