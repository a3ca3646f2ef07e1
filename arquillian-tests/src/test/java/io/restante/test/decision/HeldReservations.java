package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.inbox.InboxServlet;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.scripted.Gates;
import io.restante.test.jms.scripted.LastSynchronization;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Transactions of {@link InboxServlet} that wait between their reservation and their commit. */
public final class HeldReservations {
  private final RestClient servlet;
  private final Map<String, CompletableFuture<String>> held = new LinkedHashMap<>();

  public HeldReservations(Host host) {
    host.deploy(
        ShrinkWrap.create(WebArchive.class, "reservations.war")
            .addClasses(InboxServlet.class, Gates.class, LastSynchronization.class)
            .addClass(InboxServlet.class.getPackageName() + ".TransactionHooks")
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    servlet = host.application("reservations");
  }

  /** Returns when the message is reserved. */
  public void hold(String datasource, String id) {
    held.put(
        id,
        start(
            "begin;with %s;claim %s;complete %2$s;reserved %2$s;abort;commit"
                .formatted(datasource, id)));
    patiently().untilAsserted(() -> assertThat(start("waiting").join()).contains(id));
  }

  public void abortAll() {
    held.forEach(
        (id, result) -> {
          start("open " + id).join();
          assertThat(result.join()).contains("RollbackException");
        });
  }

  private CompletableFuture<String> start(String steps) {
    return servlet
        .sendAsync("GET", "/steps?v=" + URLEncoder.encode(steps, UTF_8), null)
        .thenApply(reply -> reply.expect(200).text());
  }
}
