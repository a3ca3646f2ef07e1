package io.restante.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.session.SessionProtocol;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ModelProtocolTest {
  private final ModelProtocol protocol = new ModelProtocol(new AtomicInteger()::incrementAndGet);
  private final Device alice = new Device();
  private final Device bob = new Device();

  @Test
  void messagesOfOneSessionDecryptInAnyOrder() throws GeneralSecurityException {
    for (Device sender : List.of(alice, bob)) {
      Device recipient = sender.equals(alice) ? bob : alice;
      byte[] first = sender.send("first");

      assertThat(recipient.receive(sender.send("second"))).isEqualTo("second");
      assertThat(recipient.receive(first)).isEqualTo("first");
    }
  }

  @Test
  void losingInitiationCollidesOnceAndIsThenStale() throws GeneralSecurityException {
    byte[] winning = alice.send("a");
    byte[] losing = bob.send("b");

    assertThat(alice.receive(losing)).isNull();
    assertThatThrownBy(() -> alice.receive(losing)).hasMessageContaining("retired");
    assertThat(bob.receive(winning)).isEqualTo("a");
    assertThat(alice.receive(bob.send("reply"))).isEqualTo("reply");
    assertThatThrownBy(() -> alice.receive(losing)).hasMessageContaining("retired");
  }

  @Test
  void replacedSessionDecryptsNothing() throws GeneralSecurityException {
    byte[] oldInitiation = alice.send("a");
    bob.receive(oldInitiation);
    alice.receive(bob.send("b"));
    byte[] oldMessage = alice.send("c");
    alice.session = null;

    assertThat(bob.receive(alice.send("new"))).isEqualTo("new");
    assertThatThrownBy(() -> bob.receive(oldInitiation)).hasMessageContaining("retired");
    assertThatThrownBy(() -> bob.receive(oldMessage)).hasMessageContaining("another session");
  }

  @Test
  void withheldInitiationIsAcceptedAsNew() throws GeneralSecurityException {
    byte[] withheld = alice.send("old");
    alice.session = null;
    bob.receive(alice.send("new"));

    assertThat(bob.receive(withheld)).isEqualTo("old");
  }

  private final class Device {
    byte[] session;

    byte[] send(String text) {
      if (session == null) {
        session = protocol.prepare("peer", null);
      }
      return protocol.encrypt("peer", session, text.getBytes(UTF_8)).content();
    }

    String receive(byte[] message) throws GeneralSecurityException {
      SessionProtocol.Result result = protocol.decrypt("peer", session, message);
      session = result.session();
      return result.content() == null ? null : new String(result.content(), UTF_8);
    }
  }
}
