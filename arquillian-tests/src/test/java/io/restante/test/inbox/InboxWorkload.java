package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Clients;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * Each order is sent three times over JMS to a guarded message-driven bean, which sometimes fails.
 * Afterwards, each order is booked once.
 */
public final class InboxWorkload implements Workload {
  private static final int BATCH = 100;

  private final DeployedShop shop;
  private final Clients sender = new Clients();
  private final String prefix = TestDomain.unique("k");
  private final String bookings = "shop.booking WHERE order_id LIKE '" + prefix + "-%'";
  private int sent;

  public InboxWorkload(OwnServer own) {
    shop = DeployedShop.on(own);
  }

  @Override
  public void start() {
    sender.repeat(this::sendBatch);
  }

  /** Returns when the bean has booked half of the batch, so that it always has work. */
  private void sendBatch() {
    String query = "order=%s-%d&trouble=sometimes&times=3&count=%d".formatted(prefix, sent, BATCH);
    Retries.until(() -> shop.order(query), reply -> reply.status() == 200);
    sent += BATCH;
    awaitBookings(sent - BATCH / 2);
  }

  @Override
  public void awaitProgress() {
    awaitBookings(shop.count(bookings) + BATCH);
  }

  private void awaitBookings(long count) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(100))
        .atMost(Duration.ofMinutes(4))
        .ignoreExceptionsInstanceOf(IllegalStateException.class)
        .until(() -> sender.haveFailed() || shop.count(bookings) >= count);
    sender.requireNoFailure();
  }

  @Override
  public void verify() {
    sender.finish();
    shop.awaitReady();
    shop.awaitEmpty();

    assertThat(shop.count(bookings)).isEqualTo(sent);
    assertThat(shop.count("(SELECT DISTINCT order_id FROM " + bookings + ") booked"))
        .isEqualTo(sent);
    String completed = "restante.inbox WHERE completed_at IS NOT NULL AND message_id LIKE '%s-%%'";
    assertThat(shop.count(completed.formatted(prefix))).isEqualTo(sent);
  }

  @Override
  public void close() {
    sender.close();
    shop.undeploy();
  }
}
