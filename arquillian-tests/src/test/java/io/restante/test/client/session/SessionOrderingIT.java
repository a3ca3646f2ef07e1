package io.restante.test.client.session;

import io.restante.client.session.SecureMessage;
import io.restante.client.session.SecureMessageClient;
import io.restante.test.harness.Soak;
import io.restante.testkit.MailboxOrderingContract;
import io.restante.testkit.MailboxUnderTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** {@link MailboxOrderingContract} from {@code send} of one client to {@code commit} of another. */
@Tag("slow")
class SessionOrderingIT extends MailboxOrderingContract implements MailboxUnderTest {
  @AutoClose private final Devices devices = new Devices();
  private final Map<Integer, Device> senders = new HashMap<>();
  private final Map<String, Integer> undrained = new ConcurrentHashMap<>();

  @Override
  protected MailboxUnderTest mailboxes() {
    return this;
  }

  @Override
  protected int envelopesPerSender() {
    return Soak.size(3, 40);
  }

  @Override
  public String newMailbox() {
    return devices.create().start().id();
  }

  @Override
  public synchronized String sender(int index) {
    return senders.computeIfAbsent(index, key -> devices.create().start()).id();
  }

  @Override
  public void submit(String sender, String mailbox, String messageId, byte[] body) {
    devices
        .withId(sender)
        .send(devices.withId(mailbox), messageId + ' ' + HexFormat.of().formatHex(body));
    undrained.merge(mailbox, 1, Integer::sum);
  }

  /**
   * Waits for the messages that are on their way, because {@code send} returns before the submit.
   */
  @Override
  public List<Received> drain(String mailbox, int limit) {
    SecureMessageClient chat = devices.withId(mailbox).chat;
    int expected = Math.min(limit, undrained.getOrDefault(mailbox, 0));
    Device.await().until(() -> chat.pendingReceivedCount(null) >= expected);
    List<Received> drained = new ArrayList<>();
    for (SecureMessage message : chat.pendingReceived(null, limit, null).messages()) {
      message.commit();
      String[] parts = Device.text(message).split(" ", 2);
      drained.add(new Received(message.sender(), parts[0], HexFormat.of().parseHex(parts[1])));
    }
    undrained.merge(mailbox, -drained.size(), Integer::sum);
    return drained;
  }
}
