package io.restante.jms.bean;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.jms.spi.Delivery;
import io.restante.prefetch.PrefetchBuffer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DeliverySlotsTest {
  private final List<String> released = new ArrayList<>();
  private long now;
  private final DeliverySlots slots = new DeliverySlots(1, () -> now);

  @Test
  void slowBeanLeasesOnlyForItsFreeSlots() throws InterruptedException {
    deliverInAPeriod(DeliverySlots.MIN_DELIVERIES_OF_ONE_SLOT - 1);

    assertThat(demand().messages()).isOne();
  }

  @Test
  void oneSlotPrefetchesBelowTheUsualThreshold() throws InterruptedException {
    deliverInAPeriod(3);

    assertThat(demand().messages()).isEqualTo(4);
  }

  @Test
  void fastBeanLeasesWhatItFinishesInAPeriodUntilItPauses() throws InterruptedException {
    deliverInAPeriod(10);
    assertThat(demand().messages()).isEqualTo(11);

    now += 2 * DeliverySlots.PREFETCH_RATE_INTERVAL.toNanos();

    assertThat(demand().messages()).isOne();
  }

  @Test
  void slotTakesTheReserveInItsOrderAndRefillsItAtAQuarter() throws InterruptedException {
    fill("a", "b", "c", "d");
    assertThat(slots.refill()).isZero();

    assertThat(slots.next().orElseThrow()).hasToString("b");

    assertThat(demand().messages()).isEqualTo(8);
    assertThat(demand().timeout()).contains(DeliverySlots.PREFETCH_HOLD_TIMEOUT);
    assertThat(slots.inUse()).isOne();
  }

  @Test
  void reserveIsReleasedAfterItsTime() {
    PrefetchBuffer<String> prefetchBuffer =
        new PrefetchBuffer<>(
            DeliverySlots.PREFETCH_RATE_INTERVAL,
            DeliverySlots.PREFETCH_HOLD_TIMEOUT,
            () -> now,
            released::add);
    List.of("b", "c").forEach(prefetchBuffer::add);

    now += DeliverySlots.PREFETCH_HOLD_TIMEOUT.toNanos() - 1;
    assertThat(prefetchBuffer.releaseIfLate()).isPresent();
    now++;
    assertThat(prefetchBuffer.releaseIfLate()).isEmpty();

    assertThat(released).containsExactly("b", "c");
  }

  @Test
  void noMessageOvertakesAFailedOneWithOneSlot() throws InterruptedException {
    fill("a", "b");
    DeliverySlots.Demand inFlight = demand();

    slots.failed();
    assertThat(slots.next()).isEmpty();

    assertThat(slots.take(delivery("c", 1), inFlight)).isFalse();
    assertThat(released).containsExactly("b", "c");
    assertThat(slots.take(delivery("a", 1), demand())).isTrue();
  }

  @Test
  void backOffReleasesTheReserve() throws InterruptedException {
    fill("a", "b");

    slots.backOff(Duration.ofSeconds(1));

    assertThat(released).containsExactly("b");
  }

  @Test
  void stopReleasesTheReserve() throws InterruptedException {
    fill("a", "b");

    slots.stop();

    assertThat(released).containsExactly("b");
    assertThat(slots.awaitDemand()).isEmpty();
  }

  @Test
  void largeMessagesLimitTheReserve() throws InterruptedException {
    fill("a");

    slots.take(delivery("large", DeliverySlots.MAX_PREFETCH_BYTES), demand());

    assertThat(slots.refill()).isZero();
    slots.failed();
    assertThat(slots.refill()).isEqualTo(10);
  }

  /** Gives messages to a fast bean. The first one gets the slot. */
  private void fill(String... names) throws InterruptedException {
    deliverInAPeriod(10);
    DeliverySlots.Demand demand = demand();
    Stream.of(names).forEach(name -> slots.take(delivery(name, 1), demand));
  }

  private void deliverInAPeriod(int messages) throws InterruptedException {
    for (int i = 0; i < messages; i++) {
      assertThat(slots.take(delivery("earlier", 1), demand())).isTrue();
      assertThat(slots.next()).isEmpty();
    }
    now += DeliverySlots.PREFETCH_RATE_INTERVAL.toNanos();
  }

  private DeliverySlots.Demand demand() throws InterruptedException {
    return slots.awaitDemand().orElseThrow();
  }

  private Delivery delivery(String name, int bytes) {
    return (Delivery)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Delivery.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "message" -> new byte[bytes];
                  case "release" -> released.add(name);
                  default -> name;
                });
  }
}
