package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.ctl.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line as far as it needs no server. */
class CommandLineTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  @TempDir Path directory;

  @Test
  void eachCommandHasHelpWithExamplesAndIsInTheManual() throws IOException {
    assertThat(run("--help")).isZero();
    List<String> commands =
        new ArrayList<>(
            Pattern.compile("(?m)^  ([a-z-]+)  +[A-Z]")
                .matcher(out.toString(UTF_8))
                .results()
                .map(match -> match.group(1))
                .toList());
    commands.addAll(
        List.of("token issue", "token revoke", "dead-letters list", "dead-letters redrive"));
    String manual = Files.readString(Path.of("../docs/operations/restantectl.md"));

    assertThat(commands).contains("status", "completion");
    for (String command : commands) {
      out.reset();
      assertThat(run("help " + command)).isZero();
      String help = out.toString(UTF_8);
      assertThat(help).contains("Examples:", "Usage: restantectl " + command);
      out.reset();
      assertThat(run(command + " --help")).isZero();
      assertThat(out.toString(UTF_8)).isEqualTo(help);
      assertThat(manual).contains("| `" + command);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql", "postgresql", "h2", "oracle", "sqlserver", "db2"})
  void decisionTableIsPrintedWithoutAServer(String database) throws IOException {
    assertThat(run("decision-table " + database)).isZero();

    assertThat(out.toString(UTF_8))
        .isEqualTo(
            Files.readString(Path.of("../db/src/main/resources/db/decision", database + ".sql")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"34", "034", "V034"})
  void laterMigrationsArePrintedWithoutAServer(String from) {
    assertThat(run("schema --from " + from)).isZero();

    assertThat(out.toString(UTF_8)).contains("'V035__", "'V040__").doesNotContain("V034__");
  }

  @Test
  void versionShowsTheCommitOfTheBuildWithoutAServer() throws IOException {
    String commit =
        Files.readString(Path.of("../tools/build-info/target/classes/META-INF/restante-commit"));

    assertThat(run("version --client")).isZero();

    assertThat(out.toString(UTF_8).lines().toList().get(1))
        .startsWith("restantectl ")
        .endsWith(commit.isEmpty() ? " -" : commit);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "statsu | Did you mean status?",
        "list qeues | Did you mean queues?",
        "receive q --wiat 3 | Did you mean --wait?",
        "status --token rst_secret | use --token-file",
        "status | No server is known",
        "send q {item:secret} | is not JSON: it has an error in line 1, column 2",
        "send q my secret | put it in quotes",
        "send q --file missing | The file missing does not exist",
        "send ../x 1 | queues/NAME, topics/NAME, mailboxes/NAME",
        "send topics/t 1 | An event needs a type",
        "create queue a?b | It has the character '?'",
        "create queue q --set maxAtempts=1 | Did you mean maxAttempts?",
        "receive q --max 0 | --max must be 1 to",
        "token revoke shop rst_secret --yes | Give the id of the token",
        "apply - | The file is empty",
        "show message q | restantectl show message NAME ID",
        "purge q | --yes",
        "device erase phone | --yes",
        "device show | either the name of the device or --subject",
        "device enrol phone --set maxPendingCont=1 | Did you mean maxPendingCount?",
        "delete device phone --yes | restantectl device --help",
        "delete principal ann --erase | --yes",
        "delete mailbox phone --erase --yes | Only a principal takes --erase",
        "list queues --seen-before 1d | Only list devices",
        "list devices --subject secret | device show take --subject",
        "webhook set bob | and then the URL",
        "webhook delete --yes | either a mailbox or --all-mailboxes",
        "webhook delete bob --all-mailboxes --yes | either a mailbox or --all-mailboxes",
        "send q 1 --no-wake | Only a send to a mailbox",
        "send q 1 --report-to r | does not take --report-to",
        "send topics/t 1 --type a --replace-key k | does not take --replace-key",
        "send mailboxes/bob --lines --report-to r | Each line has its own fields",
        "show envelope bob | restantectl show envelope NAME ID",
        "show envelope bob job --payload | shows no body",
        "show queue q --sender ann | Only show envelope",
        "list envelopes bob --accepted-before 1h | Only list pending-envelopes",
        "list pending-envelopes bob | Use --prefix",
        "list pending-envelopes --accepted-before soon | 10m",
        "seek t/g --yes | one of --after, --time",
        "grant add shop queue:enqueue | queue:enqueue=queues/orders",
        "schema --from 0.5.0 | 034 for release 5",
        "schema --from -1 | the last migration",
        "schema --from 999 | has the migrations up to",
        "artemis move | either the names of queues or --all",
        "artemis move orders --all | either the names of queues or --all",
        "artemis move --all --to orders | exactly one queue",
        "artemis move billing --to topics/prices | queues/NAME",
        "audit --since soon | 10m",
        "token | Usage: restantectl token"
      })
  void wrongCommandNamesTheNextStepAndRepeatsNoSecret(String command, String advice) {
    assertThat(run(command)).isEqualTo(2);

    assertThat(err.toString(UTF_8)).contains(advice).doesNotContain("secret", "Exception");
    assertThat(out.size()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"item\":\"secret\"}", "[1]", "17", "a secret"})
  void lineWithAPlainPayloadGetsTheCommandThatWrapsIt(String line) throws IOException {
    Files.writeString(directory.resolve("orders"), line);

    assertThat(run("send q --lines --file orders")).isEqualTo(2);

    assertThat(err.toString(UTF_8)).contains("orders:1:", "--payloads").doesNotContain("secret");
  }

  @Test
  void commaAtTheEndOfAFileIsNamedWithItsLine() throws IOException {
    Files.writeString(directory.resolve("order.json"), "{\n  \"item\": \"lamp\",\n}\n");

    assertThat(run("send q --file order.json")).isEqualTo(2);

    assertThat(err.toString(UTF_8)).contains("comma", "line ").doesNotContain("shell");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void bashCompletesTheKinds() throws IOException {
    assertThat(run("completion")).isZero();
    Path script = Files.write(directory.resolve("completion"), out.toByteArray());
    String typing =
        """
        . "$0"; COMP_LINE='restantectl show me'; COMP_WORDS=($COMP_LINE); COMP_CWORD=2
        _complete_restantectl; echo "${COMPREPLY[@]}"
        """;

    Process bash = new ProcessBuilder("bash", "-c", typing, script.toString()).start();

    assertThat(bash.getInputStream()).hasContent("message");
  }

  private int run(String command) {
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, err, Map.of(), directory);
    return Restantectl.run(terminal, command.split(" ", -1));
  }
}
