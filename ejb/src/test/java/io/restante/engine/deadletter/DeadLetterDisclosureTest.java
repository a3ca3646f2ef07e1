package io.restante.engine.deadletter;

import static io.restante.access.Capability.PROTECTED_READ;
import static io.restante.access.Capability.QUEUE_CONSUME;
import static io.restante.access.Capability.QUEUE_INSPECT;
import static io.restante.access.Capability.QUEUE_MANAGE;
import static io.restante.access.Capability.QUEUE_READ;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.engine.resource.ResourceKind;
import io.restante.queue.QueueAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The route of the queue {@code source} leads to the queue {@code target}. */
class DeadLetterDisclosureTest {
  private static final Protection CARD = Protection.ofFields("/card");
  private static final QueueAddress SOURCE = queue("source");
  private static final QueueAddress TARGET = queue("target");
  private static final QueueAddress NEXT = queue("next");
  private static final QueueAddress LAST = queue("last");

  private final Map<QueueAddress, QueueOutlets> queues = new HashMap<>();
  private final Set<List<?>> grants = new HashSet<>();
  private Protection ofSource = Protection.NONE;

  @Test
  void grantsThatShowNoContentDiscloseNothing() {
    grant(TARGET, QUEUE_MANAGE, QUEUE_INSPECT, PROTECTED_READ);

    assertThat(discloses()).isFalse();
  }

  @Test
  void readerOfTheTargetMustReadTheSourceEvenIfTheTargetIsMissing() {
    grant(TARGET, QUEUE_READ);
    assertThat(discloses()).isTrue();

    grant(SOURCE, QUEUE_READ);
    assertThat(discloses()).isFalse();
  }

  @Test
  void routesAndForwardsAreFollowedThroughACycle() {
    routes(TARGET, SOURCE, NEXT);
    routes(SOURCE, TARGET);
    forward(NEXT, LAST);
    assertThat(discloses()).isFalse();

    grant(LAST, QUEUE_CONSUME);
    assertThat(discloses()).isTrue();
  }

  @Test
  void pushOrPeerCountsAsAReaderOfProtectedPartsToo() {
    queues.put(TARGET, new QueueOutlets(List.of(), null, true));
    assertThat(discloses()).isTrue();

    grant(SOURCE, QUEUE_CONSUME);
    assertThat(discloses()).isFalse();

    ofSource = CARD;
    assertThat(discloses()).isTrue();

    grant(SOURCE, PROTECTED_READ);
    assertThat(discloses()).isFalse();
  }

  @Test
  void pushOfTheSourceGainsOnlyDeadLettersFromARetryQueue() {
    routes(TARGET, SOURCE);
    queues.put(SOURCE, new QueueOutlets(List.of(TARGET), null, true));

    assertThat(discloses()).isFalse();
    assertThat(disclosure().ofParked(TARGET)).isTrue();
  }

  @Test
  void routesKeepPartsProtected() {
    ofSource = CARD;
    routes(TARGET, NEXT);
    List.of(SOURCE, TARGET, NEXT).forEach(queue -> grant(queue, QUEUE_READ));
    assertThat(discloses()).isFalse();

    grant(NEXT, PROTECTED_READ);
    assertThat(discloses()).isTrue();
  }

  @Test
  void forwardsKeepPartsProtected() {
    ofSource = CARD;
    forward(TARGET, NEXT);
    List.of(SOURCE, NEXT).forEach(queue -> grant(queue, QUEUE_READ));
    assertThat(discloses()).isFalse();

    grant(NEXT, PROTECTED_READ);
    assertThat(discloses()).isTrue();
  }

  @Test
  void consumerOfTheSourceDoesNotReadItsDeadLetters() {
    List.of(SOURCE, TARGET).forEach(queue -> grant(queue, QUEUE_CONSUME));
    assertThat(discloses()).isFalse();
    assertThat(disclosure().ofParked(TARGET)).isTrue();

    grant(SOURCE, QUEUE_READ);
    assertThat(disclosure().ofParked(TARGET)).isFalse();
  }

  @Test
  void chainBeyondTheLimitCountsAsReadable() {
    QueueAddress end = TARGET;
    for (int i = 1; i < DeadLetterDisclosure.MAX_QUEUES; i++) {
      routes(end, queue("q" + i));
      end = queue("q" + i);
    }
    assertThat(discloses()).isFalse();

    routes(end, LAST);
    assertThat(discloses()).isTrue();
  }

  private boolean discloses() {
    return disclosure().ofWaiting(TARGET);
  }

  private DeadLetterDisclosure disclosure() {
    return new DeadLetterDisclosure(
        new DeadLetterRouting.Source(ResourceKind.QUEUE.resource(1), SOURCE, SOURCE, ofSource),
        (capability, on) -> grants.contains(List.of(capability, on)),
        queue -> queues.getOrDefault(queue, QueueOutlets.NONE));
  }

  private void grant(QueueAddress queue, Capability... capabilities) {
    List.of(capabilities).forEach(capability -> grants.add(List.of(capability, queue)));
  }

  private void routes(QueueAddress from, QueueAddress... targets) {
    queues.put(from, new QueueOutlets(List.of(targets), null, false));
  }

  private void forward(QueueAddress from, QueueAddress to) {
    queues.put(from, new QueueOutlets(List.of(), to, false));
  }

  private static QueueAddress queue(String name) {
    return new QueueAddress("main", name);
  }
}
