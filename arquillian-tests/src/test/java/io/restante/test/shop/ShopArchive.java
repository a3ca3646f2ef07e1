package io.restante.test.shop;

import static io.restante.test.harness.Management.operation;

import io.restante.inbox.guard.InboxGuard;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import java.util.List;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The deployment of the shop, and the configuration that its administrator adds to the server. */
public final class ShopArchive {
  private static final Class<?>[] SHOP = {
    Bookings.class,
    OrderConsumer.class,
    ExpressOrderConsumer.class,
    ParcelOrderConsumer.class,
    InvoiceConsumer.class,
    UnguardedOrderConsumer.class,
    OrderServlet.class,
    OrderFailures.class,
    OrderFailures.OrderRefusedException.class
  };

  /**
   * The addresses that get other settings. The queues of other tests keep those of the CLI scripts.
   */
  private static final List<String> ADDRESSES =
      List.of("jms.queue.restante.test.orders", "jms.queue.restante.test.unguarded");

  private ShopArchive() {}

  /** Returns the shop without a test. */
  public static WebArchive alone() {
    return ShrinkWrap.create(WebArchive.class, "shop.war")
        .addClasses(SHOP)
        .addAsLibraries(InsideServer.jarOf(InboxGuard.class))
        .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
        .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml");
  }

  /** Returns the shop with a test that runs inside it. */
  public static WebArchive with(Class<?> test, Class<?>... more) {
    return InsideServer.archive(test, more)
        .addClasses(SHOP)
        .addAsLibraries(InsideServer.jarOf(InboxGuard.class));
  }

  /**
   * Configures the redelivery of the shop's queues. The broker allows more deliveries than the
   * guard allows attempts, and pauses between them, so that the guard can record each failure.
   */
  public static void prepare(Management management) {
    for (String address : ADDRESSES) {
      String[] setting = {
        "subsystem", "messaging-activemq", "server", "default", "address-setting", address
      };
      if (!management.exists(setting)) {
        ModelNode add = operation("add", setting);
        add.get("max-delivery-attempts").set(100);
        add.get("redelivery-delay").set(OrderFailures.REDELIVERY.toMillis());
        add.get("redelivery-multiplier").set(1.0);
        add.get("dead-letter-address").set("jms.queue.DLQ");
        management.execute(add);
      }
    }
  }

  /** Returns the number of orders at the broker, also in delivery or in prepared transactions. */
  public static long waiting(Management management) {
    ModelNode count =
        Management.onArtemis("read-attribute", "runtime-queue", "jms.queue.restante.test.orders");
    count.get("name").set("message-count");
    return management.execute(count).asLong();
  }
}
