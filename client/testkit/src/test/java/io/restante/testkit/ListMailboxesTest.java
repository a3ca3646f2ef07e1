package io.restante.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The contract accepts mailboxes that are lists, and refuses them with a defect. */
class ListMailboxesTest extends MailboxOrderingContract {
  private final ListMailboxes mailboxes = new ListMailboxes();

  @Override
  protected MailboxUnderTest mailboxes() {
    return mailboxes;
  }

  @Test
  void contractFindsReorderedLostAndRepeatedEnvelopes() {
    List<Consumer<List<MailboxUnderTest.Received>>> defects =
        List.of(Collections::reverse, page -> page.remove(0), page -> page.add(0, page.get(0)));
    for (var defect : defects) {
      mailboxes.defect = defect;
      assertThatThrownBy(this::fiftyEnvelopesAreDrainedInTheOrderOfTheirSubmits)
          .isInstanceOf(AssertionError.class);
      assertThatThrownBy(this::concurrentSubmitsAreAllStoredInTheOrderOfEachSender)
          .isInstanceOf(AssertionError.class);
    }
  }

  private static final class ListMailboxes implements MailboxUnderTest {
    private final Map<String, BlockingQueue<Received>> lists = new ConcurrentHashMap<>();
    Consumer<List<Received>> defect = page -> {};

    @Override
    public String newMailbox() {
      String name = UUID.randomUUID().toString();
      lists.put(name, new LinkedBlockingQueue<>());
      return name;
    }

    @Override
    public String sender(int index) {
      return "sender-" + index;
    }

    @Override
    public void submit(String sender, String mailbox, String messageId, byte[] body) {
      lists.get(mailbox).add(new Received(sender, messageId, body));
    }

    @Override
    public List<Received> drain(String mailbox, int limit) {
      List<Received> page = new ArrayList<>();
      if (lists.get(mailbox).drainTo(page, limit) > 0) {
        defect.accept(page);
      }
      return page;
    }
  }
}
