package io.restante.platform.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CachedValueTest {

  @Test
  void valueIsLookedUpAgainOnlyWhenItIsTooOld() {
    AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 10);
    AtomicInteger lookUps = new AtomicInteger();
    CachedValue<Integer> value =
        new CachedValue<>(lookUps::incrementAndGet, Duration.ofNanos(100), nanos::get);

    assertThat(value.get()).isEqualTo(1);
    nanos.addAndGet(99);
    assertThat(value.get()).isEqualTo(1);
    nanos.addAndGet(1);
    assertThat(value.get()).isEqualTo(2);
  }
}
