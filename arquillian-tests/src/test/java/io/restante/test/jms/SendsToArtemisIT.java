package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A send through a factory of Artemis fails if only Restante has consumers for it. */
@OnJmsServer
class SendsToArtemisIT {
  private static final String REMEDY = "resourceAdapter = \"restante\"";

  private final OwnServer own = JmsServer.running();
  private final Management management = own.management(0);
  private final Application application = Application.on(own);
  private final String name = application.name();
  private final List<String> defined = new ArrayList<>();

  @BeforeEach
  void deploy() {
    management.deploy(
        ShrinkWrap.create(WebArchive.class, "plain.war").addClass(PlainFactoryServlet.class));
  }

  @AfterEach
  void undeploy() {
    try (management) {
      application.close();
      management.remove("plain.war");
      defined.forEach(kind -> management.execute(Management.onArtemis("remove", kind, name)));
    }
  }

  @Test
  void sendToTheQueueOfAnMdbFailsWithTheRemedy() {
    ServerLog log = ServerLog.fromNow(own);
    define("jms-queue");
    assertThat(call("/receive?queue=")).isEqualTo("null");
    application.bean().deploy();
    patiently().until(() -> application.listed().has("source"));

    assertThat(call("/send?queue=")).contains(name, REMEDY);
    assertThat(call("/local?queue=")).contains(name, REMEDY);
    assertThat(call("/jta?queue=")).contains("RollbackException");
    assertThat(call("/two-phases?queue=")).contains("RollbackException");

    assertThat(call("/receive?queue=")).isEqualTo("null");
    assertThat(log.lines()).anyMatch(line -> line.contains(name) && line.contains(REMEDY));
  }

  @Test
  void publishToTheTopicOfAnMdbFails() {
    define("jms-topic");
    application.bean("destinationType=jakarta.jms.Topic").deploy();
    patiently().until(() -> application.listed().has("source"));

    assertThat(call("/send?topic=")).contains(name, REMEDY);
  }

  @Test
  void queueOfRestanteWithoutAnMdbIsRefusedUntilArtemisHasAConsumer() {
    define("jms-queue");
    application.source().put(Map.of()).expect(201);

    assertThat(call("/send?queue=")).contains(name, REMEDY);

    assertThat(call("/receive?queue=")).isEqualTo("null");
    assertThat(call("/send?queue=")).isEqualTo("SENT");
    patiently().until(() -> call("/receive?queue=").equals("text"));
  }

  @Test
  void queueThatOnlyArtemisHasTakesMessages() {
    define("jms-queue");

    assertThat(call("/jta?queue=")).isEqualTo("SENT");

    patiently().until(() -> call("/receive?queue=").equals("text"));
  }

  private void define(String kind) {
    ModelNode add = Management.onArtemis("add", kind, name);
    add.get("entries").add("java:/plain/" + name);
    management.execute(add);
    defined.add(kind);
  }

  private String call(String path) {
    return RestClient.at(own.rootUri(0).resolve("/plain"))
        .post(path + name, null)
        .expect(200)
        .text();
  }
}
