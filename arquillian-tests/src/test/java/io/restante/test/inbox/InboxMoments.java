package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.Hold;
import io.restante.test.harness.OwnServer;
import io.restante.test.shop.OrderFailures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/**
 * A guarded message-driven bean that waits at three critical places. It must handle each message
 * once. {@link InboxWorkload} has the kills under load.
 */
public final class InboxMoments implements HeldMoment, AutoCloseable {
  private static final String RULE =
      """
      RULE crash %1$s
      CLASS %2$s
      METHOD %3$s
      AT %4$s
      IF Thread.currentThread().getName().equals(System.getProperty("%1$s"))
      DO %5$s
      ENDRULE
      """;

  private static final String COMMITS = "org.mariadb.jdbc.Connection";
  private static final List<String> LOST =
      List.of(OrderFailures.CRASH_BEFORE_COMMIT, OrderFailures.CRASH_BEFORE_FAIL);
  private static final String COMMITTED = OrderFailures.CRASH_AFTER_COMMIT;

  private final DeployedShop shop;
  private final Hold hold;

  public InboxMoments(OwnServer own, Path directory) {
    shop = DeployedShop.on(own);
    hold = new Hold(directory);
  }

  @Override
  public void reach() {
    shop.awaitReady();
    FaultServer.rules()
        .add(
            RULE.formatted(
                    OrderFailures.CRASH_BEFORE_COMMIT, COMMITS, "commit()", "ENTRY", hold.action())
                + RULE.formatted(COMMITTED, COMMITS, "commit()", "EXIT", hold.action())
                + RULE.formatted(
                    OrderFailures.CRASH_BEFORE_FAIL,
                    "io.restante.inbox.service.InboxBean",
                    "fail(InboxScope, InboxMessage, Throwable, int)",
                    "ENTRY",
                    hold.action()));
    LOST.forEach(this::order);
    order(COMMITTED);
    hold.awaitThreads(3);
  }

  @Override
  public void whileDown() {
    // The database rolls back when it notices that the connections are closed.
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> {
              assertThat(LOST).allSatisfy(order -> assertHandled(order, 0));
              assertHandled(COMMITTED, 1);
            });
  }

  @Override
  public void verify() {
    shop.awaitReady();
    shop.awaitEmpty();
    assertThat(LOST).allSatisfy(order -> assertHandled(order, 1));
    assertHandled(COMMITTED, 1);
  }

  @Override
  public void close() {
    FaultServer.running();
    shop.undeploy();
  }

  private void order(String trouble) {
    shop.order("order=" + trouble + "&trouble=" + trouble).expect(200);
  }

  private void assertHandled(String order, int times) {
    assertThat(shop.count("shop.booking WHERE order_id = '" + order + "'"))
        .as("bookings of %s", order)
        .isEqualTo(times);
    assertThat(shop.count("restante.inbox WHERE message_id = '" + order + "'")).isEqualTo(times);
    assertThat(
            shop.count(
                "restante.inbox WHERE completed_at IS NOT NULL AND attempts = 0 AND message_id = '"
                    + order
                    + "'"))
        .isEqualTo(times);
  }
}
