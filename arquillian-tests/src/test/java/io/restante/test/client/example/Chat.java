package io.restante.test.client.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.PrincipalRequests;
import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.SessionProtocol;
import io.restante.client.session.key.RotationPhase;
import io.restante.client.session.key.StorageKeys;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The examples of client/sessions/README.md. */
public record Chat(RestanteClient client, SessionProtocol protocol, Consumer<String> screen) {
  public SecureMessageClient greet(String peer, Path home, char[] password) {
    SecureMessageClient chat =
        SecureMessageClient.builder(client)
            .protocol(protocol)
            .store(home.resolve("chat.db"), StorageKeys.pkcs12(home.resolve("chat.p12"), password))
            .handler(
                message -> {
                  if (message.plaintext().length == 0) {
                    message.discard(DiscardReason.UNSUPPORTED_CONTENT);
                  } else {
                    screen.accept(new String(message.plaintext(), UTF_8));
                    message.commit();
                  }
                })
            .start();
    chat.send(peer, "hello".getBytes(UTF_8));
    return chat;
  }

  public static void rotate(SecureMessageClient chat) {
    RotationPhase phase = chat.rotateKeys();
    while (phase != RotationPhase.STABLE) {
      phase = chat.resumeRotation(256);
    }
  }

  /** Returns the id of a new device. */
  public static String register(RestanteClient admin, String name) {
    PrincipalRequests principals = admin.principals();
    JsonObject device = JsonObject.of("name", name).with("kind", "DEVICE");
    String id = principals.create(device).text("principalId");
    admin.mailboxes().put(MailboxAddress.of(id), JsonObject.of("acknowledgements", "FINALIZED"));
    JsonObject own = JsonObject.of("domain", "main").with("resource", "mailboxes/" + id);
    JsonObject receive = own.with("capability", "mailbox:receive");
    JsonObject submit = own.with("capability", "mailbox:submit").with("resource", "mailboxes/*");
    principals.putGrants(id, 1, List.of(receive, submit));
    return id;
  }
}
