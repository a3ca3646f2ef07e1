package io.restante.web.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.notification.StreamConfig;
import io.restante.engine.notification.StreamEnd;
import io.restante.mailbox.MailboxAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenStreamsTest {
  private static final StreamConfig LIMITS = new StreamConfig(Duration.ZERO, Duration.ZERO, 3, 200);

  private long nanos;
  private int probes;
  private final OpenStreams<Connection> open = new OpenStreams<>(() -> nanos);

  @Test
  void streamReplacesOnlyThoseOfItsPrincipalAndMailboxAlsoAtTheLimit() {
    List<Connection> older = List.of(add("ann", "a", false), add("ann", "a", false));
    Connection otherMailbox = add("ann", "b", false);
    Connection otherPrincipal = add("bob", "a", false);

    Connection newer = add("ann", "a", true);

    assertThat(older).allMatch(stream -> stream.end == StreamEnd.REPLACED);
    assertThat(open.all()).containsExactlyInAnyOrder(otherMailbox, otherPrincipal, newer);
    assertThat(probes).isOne();
  }

  @Test
  void abandonedRequestDoesNotReplaceTheStreamOfItsRetry() {
    Connection retry = add("ann", "a", true);
    Connection abandoned = new Connection(retry.key);
    abandoned.isClosed = true;

    open.add(abandoned, true, LIMITS);

    assertThat(retry.end).isNull();
  }

  @Test
  void principalAtItsLimitGetsThePlaceOfItsClosedStream() {
    add("bob", "a", false);
    add("ann", "a", false);
    add("ann", "a", false);
    Connection third = add("ann", "a", false);
    assertThatThrownBy(() -> add("ann", "b", true)).hasMessageStartingWith("This principal");
    assertThat(probes).isEqualTo(4);

    third.isClosed = true;
    add("ann", "a", false);

    assertThat(third.end).isEqualTo(StreamEnd.DISCONNECTED);
  }

  @Test
  void fullNodeProbesAllStreamsOnceASecondAndThoseOfTheCallerEachTime() {
    List<Connection> all = IntStream.range(0, 200).mapToObj(i -> add("p" + i, "a", false)).toList();
    assertThatThrownBy(() -> add("ann", "a", false)).hasMessageStartingWith("This node");
    all.forEach(stream -> stream.isClosed = true);
    assertThatThrownBy(() -> add("ann", "a", false)).hasMessageStartingWith("This node");
    Connection reconnected = add("p7", "a", false);
    assertThat(probes).isEqualTo(201);

    nanos += Duration.ofSeconds(1).toNanos();
    Connection later = add("ann", "a", false);

    assertThat(open.all()).containsExactlyInAnyOrder(reconnected, later);
  }

  private Connection add(String principal, String mailbox, boolean replaces) {
    Connection stream =
        new Connection(new OpenStreams.Key(principal, new MailboxAddress("main", mailbox)));
    open.add(stream, replaces, LIMITS);
    return stream;
  }

  private final class Connection implements OpenStreams.Member {
    private final OpenStreams.Key key;
    private boolean isClosed;
    private StreamEnd end;

    Connection(OpenStreams.Key key) {
      this.key = key;
    }

    @Override
    public OpenStreams.Key key() {
      return key;
    }

    @Override
    public boolean isDisconnected() {
      probes++;
      return isClosed;
    }

    @Override
    public void end(StreamEnd cause) {
      end = cause;
      open.remove(this);
    }
  }
}
