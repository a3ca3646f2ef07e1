package io.restante.access.service;

import static io.restante.platform.config.Injection.inject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.restante.access.Caller;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeTracker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which tokens may scrape during an outage of the database. */
class ScrapeAccessTest {
  private static final Caller PROMETHEUS = new Caller("prometheus");

  private final Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
  private final ScrapeAccess scrapes =
      inject(new ScrapeAccess(), new Tokens(), new Grants(), new Tracker(), clock);

  private Duration elapsed = Duration.ZERO;
  private Instant expiresAt = Instant.MAX;
  private boolean isDown;
  private boolean isRevoked;
  private boolean isChanged;

  @BeforeEach
  void scrapeOnce() {
    scrapes.createCache();
    assertThat(scrape("known")).contains(PROMETHEUS);
  }

  @Test
  void regularScraperKeepsItsAccessForAnHour() {
    isDown = true;
    for (int minute = 1; minute < 60; minute++) {
      elapsed = Duration.ofMinutes(minute);
      assertThat(scrape("known")).contains(PROMETHEUS);
    }
    elapsed = Duration.ofMinutes(61);
    assertFailsInAnOutage("known");
  }

  @Test
  void otherTokenHasNoAccess() {
    assertFailsInAnOutage("other");
  }

  @Test
  void idleTokenLosesItsAccess() {
    elapsed = Duration.ofMinutes(6);
    assertFailsInAnOutage("known");
  }

  @Test
  void refusedTokenDoesNotRegainItsAccess() {
    isRevoked = true;
    assertThat(scrape("known")).isEmpty();
    assertFailsInAnOutage("known");
  }

  @Test
  void changeOfThePrincipalAfterTheLastScrapeEndsTheAccess() {
    isChanged = true;
    assertFailsInAnOutage("known");
  }

  @Test
  void expiredTokenLosesItsAccess() {
    expiresAt = clock.instant();
    scrapeOnce();
    assertFailsInAnOutage("known");
  }

  private void assertFailsInAnOutage(String token) {
    isDown = true;
    assertThatIllegalStateException().isThrownBy(() -> scrape(token));
  }

  private Optional<Caller> scrape(String token) {
    return scrapes.authorize("127.0.0.1", Optional.of(token));
  }

  private final class Tokens extends TokenAuthenticator {
    @Override
    Optional<Caller> authenticateInAnyState(String address, Optional<String> token) {
      if (isDown) {
        throw new IllegalStateException("The database is unavailable.");
      }
      return isRevoked ? Optional.empty() : Optional.of(PROMETHEUS);
    }
  }

  private final class Grants extends AccessControl {
    @Override
    boolean mayReadMetrics(Caller caller) {
      return true;
    }

    @Override
    Optional<Instant> expiry(String token) {
      return Optional.of(expiresAt);
    }
  }

  private final class Tracker extends ChangeTracker {
    @Override
    public long now() {
      return elapsed.toNanos();
    }

    @Override
    public boolean isDisconnected() {
      return isDown;
    }

    @Override
    public boolean hasChangedSince(Change change, long time) {
      return isChanged;
    }
  }
}
