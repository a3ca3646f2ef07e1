package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The manifests of the zip, as far as a machine without a container engine can run them. */
@Tag("system")
class KubernetesIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path MANIFESTS =
      Release.PROJECT.resolve("release/src/main/zip/deploy/kubernetes.yaml");
  private static final String POD = "restante-production-europe-west-0";
  private static final String DOMAIN = "http://localhost:8080/restante/v1/domains/main";
  private static final String CURL =
      "curl -s -H \"Authorization: Bearer $RESTANTE_TOKEN\" -H 'Content-Type: application/json' ";

  @TempDir Path directory;
  private DebianMachine machine;

  @Test
  void manifestsFitTheSchemas() throws IOException {
    String text = Files.readString(MANIFESTS);

    assertThat(validate(text))
        .containsExactly("StatefulSet", "Service", "Service", "PodDisruptionBudget");
    assertThat(documents(text).get(0).at("/spec/podManagementPolicy").asText())
        .as("the policy that deletes and replaces pods while none is ready")
        .isEqualTo("Parallel");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> validate(text.replace("readOnlyRootFilesystem", "readOnlyRoot")))
        .withMessageContaining("readOnlyRoot");
  }

  @Test
  void commandOfThePodServesAndFinishesItsRequestsAfterSigterm() throws Exception {
    JsonNode pod = documents(Files.readString(MANIFESTS)).get(0).at("/spec/template/spec");
    JsonNode container = pod.at("/containers/0");
    machine = DebianMachine.boot(directory);
    try {
      prepare();
      machine.run(asContainer(pod, "/opt/restante/bin/restantectl preflight"));
      Command node = machine.start(asContainer(pod, words(container.path("command"))));
      for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
        machine.run(
            "curl -sf --retry 240 --retry-delay 1 --retry-all-errors http://debian:8080"
                + container.path(probe).at("/httpGet/path").asText());
      }
      assertThat(machine.run("restantectl list nodes")).contains(POD);
      assertThat(machine.run("curl -sf http://debian:9404/prometheus")).contains("restante_");
      machine.start("curl -sf http://debian:9404/management").awaitExit(22);

      List<String> start = node.output().lines().toList();
      assertThat(start).hasSizeLessThan(80).anyMatch(line -> line.contains("started on " + POD));
      for (String line : start) {
        assertThat(JSON.readTree(line).path("level").asText())
            .as(line)
            .isEqualTo(line.contains("AMQ122005") ? "WARN" : "INFO");
      }

      terminateUnderLoad(node);

      for (String line : node.output().lines().toList()) {
        assertThat(JSON.readTree(line).has("level")).as(line).isTrue();
      }
    } finally {
      machine.halt();
    }
  }

  /** Makes the database, the files of the Secret, and what the Containerfile puts into an image. */
  private void prepare() throws Exception {
    Page install = Page.read("install.md");
    machine.run(install.script("Installation"));
    machine.run(install.script("1. Create the database"));
    machine.run(
        """
        unzip -q restante-server-$VERSION.zip
        cp -a restante-server-$VERSION /opt/restante
        useradd --system --uid 10001 --home-dir /var/lib/restante restante
        PATH=/opt/restante/bin:$PATH
        JAVA_OPTS=-XX:TieredStopAtLevel=1
        echo '127.0.0.1 mariadb' >> /etc/hosts
        cd restante-server-$VERSION
        %s
        install -d -g 10001 -m 2770 /volumes/{secrets,data,tmp}
        install -g 10001 -m 440 secret/* /volumes/secrets
        RESTANTE_URL=http://localhost:8080 RESTANTE_TOKEN=$(cat secret/admin-token)
        """
            .formatted(Page.read("kubernetes.md").commands("1. Create the Secret").get(0)));
  }

  /** Returns a script that runs a command with the mounts, variables and user of the container. */
  private static String asContainer(JsonNode pod, String command) {
    JsonNode container = pod.at("/containers/0");
    assertThat(container.at("/securityContext/readOnlyRootFilesystem").asBoolean()).isTrue();
    StringBuilder script = new StringBuilder("exec unshare --mount bash -e <<'END'\n");
    for (JsonNode mount : container.path("volumeMounts")) {
      script.append(
          "mkdir -p %1$s; mount --bind -o %2$s /volumes/%3$s %1$s\n"
              .formatted(
                  mount.path("mountPath").asText(),
                  mount.path("readOnly").asBoolean() ? "ro" : "rw",
                  mount.path("name").asText()));
    }
    String variables =
        container
            .path("env")
            .valueStream()
            .map(each -> each.path("name").asText() + "=" + each.path("value").asText(POD))
            .collect(Collectors.joining(" "));
    // A Service restante-amqp sets the first variable. The others only save time.
    return script
        + """
        mount -o remount,bind,ro /
        cd /var/lib/restante
        exec setpriv --reuid %s --regid %s --clear-groups --no-new-privs --bounding-set -all \\
          env -i PATH=/usr/bin:/bin RESTANTE_AMQP_PORT=tcp://10.0.0.7:5672 JAVA_OPTS=$JAVA_OPTS \\
          RESTANTE_JAVA_OPTS="$JAVA_OPTS -XX:ReservedCodeCacheSize=240m" %s %s
        END
        """
            .formatted(
                pod.at("/securityContext/runAsUser"),
                pod.at("/securityContext/runAsGroup"),
                variables,
                command);
  }

  /** Each writer sends until its connection fails, and prints the status of each answer. */
  private void terminateUnderLoad(Command node) throws Exception {
    machine.run("restantectl create collection load; restantectl create queue empty");
    String write = CURL + "-o /dev/null -w '%{stderr}%{http_code}\\n' -X PUT ";
    String records = DOMAIN + "/collections/load/records/";
    Command poll =
        machine.start(CURL + "-f -d '{\"waitSeconds\":25}' " + DOMAIN + "/queues/empty/receive");
    List<Command> writers = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      writers.add(
          machine.start(
              write + "--fail-early -d '{\"value\":1}' '" + records + i + "-[1-99999]' || true"));
    }
    awaitAnswers(writers.get(0), 30);
    // This body needs ten minutes to arrive, so the node has not accepted its request.
    Command slow =
        machine.start(
            "printf '{\"value\":1%600000s}' > slow; "
                + write
                + "--limit-rate 1k -T slow -H 'Expect: 100-continue' -D slow.head "
                + records
                + "slow || true");
    machine.run("until grep -qs '^HTTP/1.1 100' slow.head; do :; done");
    awaitAnswers(writers.get(0), writers.get(0).output().lines().count() + 30);

    Command refusal =
        machine.start(
            "until curl -si http://debian:8080/restante/health/ready | grep -A9 '^HTTP/1.1 503'; do :; done");

    node.terminate();

    assertThat(refusal.awaitExit(0)).contains("Connection: close", "Retry-After");
    assertThat(poll.awaitExit(0)).contains("\"deliveries\":[]");
    assertThat(slow.awaitExit(0)).isEqualTo("100\n");
    long stored = 0;
    for (Command writer : writers) {
      String statuses = writer.awaitExit(0).replace("\n", " ");
      assertThat(statuses).matches("(201 )++(503 )*+000 ");
      stored += statuses.lastIndexOf("201") / 4 + 1;
    }
    assertThat(machine.run("mariadb -Ne 'SELECT COUNT(*) FROM restante.record'").strip())
        .isEqualTo(Long.toString(stored));
    assertThat(machine.servers()).containsExactly("mariadbd");
  }

  private static void awaitAnswers(Command writer, long count) {
    await().atMost(Duration.ofMinutes(1)).until(() -> writer.output().lines().count() >= count);
  }

  /** Returns the kinds of the documents. */
  private static List<String> validate(String text) throws IOException {
    List<String> kinds = new ArrayList<>();
    for (JsonNode document : documents(text)) {
      JsonElement json = JsonParser.parseString(document.toString());
      String kind = document.path("kind").asText();
      switch (document.path("apiVersion").asText() + " " + kind) {
        case "apps/v1 StatefulSet" -> V1StatefulSet.validateJsonElement(json);
        case "v1 Service" -> V1Service.validateJsonElement(json);
        case "policy/v1 PodDisruptionBudget" -> V1PodDisruptionBudget.validateJsonElement(json);
        default -> throw new AssertionError(kind);
      }
      kinds.add(kind);
    }
    return kinds;
  }

  private static List<JsonNode> documents(String text) {
    List<JsonNode> documents = new ArrayList<>();
    new Yaml().loadAll(text).forEach(document -> documents.add(JSON.valueToTree(document)));
    return documents;
  }

  private static String words(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
  }
}
