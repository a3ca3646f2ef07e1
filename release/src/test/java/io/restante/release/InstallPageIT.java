package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operations/install.md in an empty Debian, which has no systemd. */
@Tag("system")
class InstallPageIT {

  private static final String ENVIRONMENT = "/etc/restante/environment";
  private static final String STARTED = "WFLYSRV0025";
  private static final String CLI = "/opt/restante/wildfly/bin/jboss-cli.sh --connect --command=";
  private static final String SETTINGS =
      "/subsystem=microprofile-config-smallrye/config-source=restante";

  @TempDir Path directory;

  private DebianMachine machine;
  private Page page;

  @BeforeEach
  void boot() throws Exception {
    machine = DebianMachine.boot(directory);
    page = Page.read("install.md");
    machine.withoutOptimizingCompiler();
  }

  @AfterEach
  void halt() throws Exception {
    machine.halt();
  }

  @Test
  void nodeIsInstalledRefusesWrongPasswordsAndKeepsItsStateThroughTlsAndAnUpgrade()
      throws Exception {
    machine.run(page.script("Installation"));
    machine.run(page.script("1. Create the database"));
    assertThat(machine.run("mariadbd --print-defaults")).contains("innodb_log_file_buffering=ON");
    checkTheRepairOfTheRedoLog();
    machine.run(page.script("2. Unpack the zip and create the server's user"));
    assertThat(machine.start("/opt/restante/bin/restante run").awaitExit(2))
        .contains("Set RESTANTE_DB_URL, RESTANTE_DB_PASSWORD, RESTANTE_NODE");
    machine.run(page.script("3. Set the environment"));
    assertThat(refusalWith("RESTANTE_DB_PASSWORD='wrong-secret'"))
        .startsWith("restante: The node does not start. The database ")
        .contains("Access denied")
        .hasLineCount(2)
        .doesNotContain("wrong-secret");

    Command node = startAsTheUnitDoes();
    machine.run(page.script("6. Check"));
    machine.run("restantectl create queue orders; restantectl send orders '{\"item\":\"lamp\"}'");
    machine.run(CLI + "'" + SETTINGS + ":map-put(name=properties,key=mine,value=kept)'");
    assertThat(startInForeground().awaitExit(1)).contains("already running on /var/lib/restante");
    assertThat(node.output()).doesNotContain(" WARN ", " ERROR ");
    machine.run(page.script("7. Clean up"));
    node.terminate();
    assertThat(machine.servers()).containsExactly("mariadbd");

    List<String> https = page.commands("HTTPS on WildFly");
    createCertificate();
    machine.run(https.get(0));
    assertThat(refusalWith("RESTANTE_TLS_PASSWORD='wrong-secret'"))
        .contains("RESTANTE_TLS_PASSWORD does not open /etc/restante/server.p12");
    makeTheInstallationAnEarlierOne();
    machine.run(page.script("Upgrade"));
    node = startInForeground();
    node.awaitOutput(STARTED);

    assertThat(node.output()).contains("10-driver", "90-tls").doesNotContain(" WARN ", " ERROR ");
    machine.run("CURL_CA_BUNDLE=chain.pem; " + https.get(1));
    assertThat(machine.run("restantectl receive orders")).contains("lamp");
    assertThat(configuration()).contains("<property name=\"mine\" value=\"kept\"/>");
    assertThat(listeningPorts())
        .as("3306, 8080 and 9990 on loopback, and 8443 on all addresses")
        .containsExactlyInAnyOrder(
            "0100007F:0CEA", "0100007F:1F90", "0100007F:2706", "00000000:20FB");
    node.terminate();
  }

  /** Runs the command of the drop-in, for which systemd takes only 255 as a failure. */
  private void checkTheRepairOfTheRedoLog() throws Exception {
    String condition =
        Page.find(
            "ExecCondition=\\+(.*)",
            machine.run("cat /etc/systemd/system/mariadb.service.d/restante.conf"));

    assertThat(machine.start("cd /; " + condition).awaitExit(255)).contains("MariaDB is running");
    machine.run("service mariadb stop");
    assertThat(machine.run("cd /; " + condition)).contains("ib_logfile0 is intact");
    machine.run("service mariadb start");
  }

  /** Starts the node with one wrong variable. Returns its output from the launcher's error on. */
  private String refusalWith(String assignment) throws Exception {
    String right = Files.readString(machine.file(ENVIRONMENT));
    Files.writeString(machine.file(ENVIRONMENT), right + assignment + "\n");
    String output = startInForeground().awaitExit(2);
    Files.writeString(machine.file(ENVIRONMENT), right);
    assertThat(machine.servers()).containsExactly("mariadbd");
    return output.substring(("\n" + output).lastIndexOf("\nrestante: "));
  }

  private Command startInForeground() throws Exception {
    return machine.start("exec " + page.commands("5. Start").get(1));
  }

  /** Takes the user, the environment and the command from the unit that the page installs. */
  private Command startAsTheUnitDoes() throws Exception {
    machine.run(page.commands("5. Start").get(0).replaceAll("(?m)^systemctl .*", ""));
    Command node =
        machine.start(
            DebianMachine.UNIT
                + """
            . "$(unit EnvironmentFile)"
            cd /
            exec setpriv --reuid "$(unit User)" --regid "$(unit User)" --init-groups $(unit ExecStart)
            """);
    node.awaitOutput(STARTED);
    return node;
  }

  private void createCertificate() throws Exception {
    machine.run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \\
          -subj /CN=restante.example -addext subjectAltName=DNS:restante.example \\
          -keyout server.key -out chain.pem
        """);
  }

  /** Leaves the state that a zip with other scripts would have left. */
  private void makeTheInstallationAnEarlierOne() throws Exception {
    machine.run(
        """
        mv /opt/restante-server-$VERSION /opt/restante-server-earlier
        ln -sfn /opt/restante-server-earlier /opt/restante
        echo other-scripts > /var/lib/restante/wildfly/restante.stamp
        """);
  }

  private String configuration() throws Exception {
    return machine.run("cat /var/lib/restante/wildfly/configuration/standalone-full.xml");
  }

  /** Returns addresses and ports in the kernel's hexadecimal notation. */
  private List<String> listeningPorts() throws Exception {
    return machine.run("awk '$4 == \"0A\" { print $2 }' /proc/net/tcp*").lines().toList();
  }
}
