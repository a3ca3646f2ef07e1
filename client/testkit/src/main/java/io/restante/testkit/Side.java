package io.restante.testkit;

import io.restante.testkit.ModelSession.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Alice or Bob, in one state of a {@link SplitSearch}.
 *
 * @param unsent the number of messages that this side can still send
 * @param mailbox the messages on their way to this side, the oldest first
 */
record Side(String name, ModelSession session, int unsent, List<Header> mailbox) {
  Side with(ModelSession changed) {
    return new Side(name, changed, unsent, mailbox);
  }

  Side afterSend() {
    return new Side(name, session, unsent - 1, mailbox);
  }

  Side afterArrival(Header message) {
    return new Side(
        name, session, unsent, Stream.concat(mailbox.stream(), Stream.of(message)).toList());
  }

  Side afterReceive(int index) {
    List<Header> rest = new ArrayList<>(mailbox);
    Header message = rest.remove(index);
    return new Side(name, session.receive(message), unsent, rest);
  }

  boolean knows(int initiation) {
    return session.initiation() == initiation || session.retired().contains(initiation);
  }
}
