package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;

import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.guest.GuestServlet;
import io.restante.test.jms.scripted.Gates;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A deployment of {@link GuestServlet}. */
final class Guest implements AutoCloseable {
  static final String COMMITTED = "COMMITTED";

  private static final String QUEUES =
      """
      <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
        <server>
          <jms-destinations>
            <jms-queue name="guest"><entry name="java:/queue/guest"/></jms-queue>
            <jms-queue name="guestHangs"><entry name="java:/queue/guestHangs"/></jms-queue>
          </jms-destinations>
        </server>
      </messaging-deployment>
      """;

  private final Management management;
  private final RestClient servlet;

  /**
   * @param factory a class that defines {@code java:app/jms/apart}
   */
  Guest(Management management, URI root, Class<?> factory) {
    this.management = management;
    this.servlet = RestClient.at(root.resolve("/guest"));
    management.deploy(
        ShrinkWrap.create(WebArchive.class, "guest.war")
            .addPackage(GuestServlet.class.getPackage())
            .addClasses(Gates.class, factory)
            .setManifest(new StringAsset("Dependencies: io.restante.jms\n"))
            .addAsWebInfResource(new StringAsset(QUEUES), "guest-jms.xml"));
  }

  /** Runs one transaction. Returns the results of its actions, and its outcome. */
  String run(String text, String... actions) {
    return start(text, actions).join();
  }

  CompletableFuture<String> start(String text, String... actions) {
    return startAll(List.of(text + "|" + String.join("|", actions))).thenApply(all -> all.get(0));
  }

  CompletableFuture<List<String>> startAll(List<String> transactions) {
    return servlet
        .sendAsync("POST", "/", String.join("\n", transactions))
        .thenApply(reply -> reply.expect(200).text().lines().toList());
  }

  /** Receives all messages that match a selector, which may be empty. */
  List<String> take(String selector) {
    return get("/take?selector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8));
  }

  void awaitGate(String gate) {
    patiently().until(() -> get("/waiting").contains(gate));
  }

  void open(String gate) {
    get("/open?name=" + gate);
  }

  private List<String> get(String path) {
    return servlet.get(path).expect(200).text().lines().toList();
  }

  @Override
  public void close() {
    get("/waiting").forEach(this::open);
    management.remove("guest.war");
  }
}
