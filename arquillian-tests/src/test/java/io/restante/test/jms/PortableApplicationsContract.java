package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.portable.Customers;
import io.restante.test.jms.portable.Greetings;
import io.restante.test.jms.portable.Invoices;
import io.restante.test.jms.portable.Manager;
import io.restante.test.jms.portable.OfQueue;
import io.restante.test.jms.portable.OfTopic;
import io.restante.test.jms.portable.ParcelBean;
import io.restante.test.jms.portable.Parcels;
import io.restante.test.jms.scripted.Booking;
import io.restante.test.jms.scripted.Gates;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The same archives must pass this test on Artemis and on Restante. */
abstract class PortableApplicationsContract {
  private static final Asset INVOICES =
      new StringAsset(
          """
          <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
            <server>
              <jms-destinations>
                <jms-queue name="InvoicesQueue"><entry name="java:/queue/invoices"/></jms-queue>
              </jms-destinations>
            </server>
          </messaging-deployment>
          """);

  abstract Management management();

  abstract URI root();

  abstract Connection database() throws SQLException;

  /** Checks which of the two systems has carried the messages of a queue. */
  abstract void assertCarried(String queue, int messages);

  @Test
  void greetingsReachTheBeansOfAQueueAndATopic() {
    management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, "greetings.war")
                .addClasses(Greetings.class, OfQueue.class, OfTopic.class)
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml"));
    try {
      RestClient application = RestClient.at(root().resolve("/greetings"));
      application.post("/greetings?text=one", null).expect(200);
      application.post("/greetings?text=two", null).expect(200);
      application.post("/greetings?topic&text=three", null).expect(200);

      patiently()
          .untilAsserted(
              () ->
                  assertThat(application.get("/greetings").text().lines())
                      .containsExactlyInAnyOrder("queue one", "queue two", "topic three"));
      assertCarried("GreetingsQueue", 2);
    } finally {
      management().remove("greetings.war");
    }
  }

  @Test
  void onlyAStoredCustomerGetsAnInvoice() {
    management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, "customers.war")
                .addClasses(
                    Customers.class, Manager.class, Invoices.class, Booking.class, Gates.class)
                .addAsResource(Application.PERSISTENCE, "META-INF/persistence.xml")
                .addAsWebInfResource(INVOICES, "invoices-jms.xml"));
    try {
      RestClient application = RestClient.at(root().resolve("/customers"));
      String name = TestDomain.unique("acme");
      application.post("/customers?name=invalid-" + name, null).expect(409);
      application.post("/customers?name=" + name, null).expect(200);

      patiently()
          .untilAsserted(
              () ->
                  assertThat(Application.rows(this::database, name))
                      .containsExactlyInAnyOrder("customer " + name, "invoice " + name));
      assertCarried("InvoicesQueue", 1);
    } finally {
      management().remove("customers.war");
    }
  }

  @Test
  void beansOnDlqAndExpiryQueueGetWhatHasFailedOrExpired() {
    String beans =
        parcelBean("Queue", "java:/queue/parcels", Map.of())
            + parcelBean(
                "Topic",
                "java:/topic/scans",
                Map.of(
                    "destinationType",
                    "jakarta.jms.Topic",
                    "subscriptionDurability",
                    "Durable",
                    "clientId",
                    "depot",
                    "subscriptionName",
                    "scans"))
            + parcelBean(
                "Dead",
                "java:/jms/queue/DLQ",
                Map.of(
                    "messageSelector",
                    "_AMQ_ORIG_ADDRESS IN ('jms.queue.Parcels', 'jms.topic.Scans')"))
            + parcelBean(
                "Late", "java:/jms/queue/ExpiryQueue", Map.of("messageSelector", "weight = 17"));
    management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, "parcels.war")
                .addClasses(Parcels.class, ParcelBean.class)
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsWebInfResource(
                    new StringAsset(
                        "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>"
                            + beans
                            + "</enterprise-beans></ejb-jar>"),
                    "ejb-jar.xml"));
    try {
      RestClient application = RestClient.at(root().resolve("/parcels"));
      application.post("/parcels", null).expect(200);

      String rest = ": order parcel 17, priority 7, same id true, expiration 0, delivery 1";
      assertThat(
              patiently()
                  .until(
                      () -> application.get("/parcels").text().lines().toList(),
                      lines -> lines.size() == 3))
          .containsExactlyInAnyOrder(
              "failed in DLQ from jms.queue.Parcels jms.queue.Parcels, expired false" + rest,
              "published in DLQ from jms.topic.Scans depot.scans, expired false" + rest,
              "expired in ExpiryQueue from jms.queue.Unread jms.queue.Unread, expired true" + rest);
      assertCarried("Parcels", 1);
    } finally {
      management().remove("parcels.war");
    }
  }

  private static String parcelBean(String name, String lookup, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(more);
    all.put("destinationLookup", lookup);
    return Application.descriptorOf(name, ParcelBean.class, all);
  }

  final long addedInArtemis(String queue) {
    ModelNode read = Management.onArtemis("read-attribute", "runtime-queue", "jms.queue." + queue);
    read.get("name").set("messages-added");
    return management().execute(read).asLong();
  }
}
