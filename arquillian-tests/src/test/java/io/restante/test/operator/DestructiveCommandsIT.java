package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.TestDomain;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs a command of restantectl without a confirmation, and then with the one that it asks for. */
@Tag("slow")
class DestructiveCommandsIT implements DestructionContract {

  private static final Pattern ADVICE = Pattern.compile("add( --.*?)\\.(?:\\s|$)");

  private final TestDomain domain = TestDomain.newDomain();

  @TempDir Path directory;

  @Override
  public TestDomain domain() {
    return domain;
  }

  @Override
  public Runnable look(DestructiveAction action, Colleague colleague) {
    Ctl ctl = Ctl.of(domain, directory);
    String command = colleague.filled(action.command);
    String question = ctl.run(command).expect(2).err();
    assertThat(question).containsPattern(action.statement);
    String options =
        ADVICE.matcher(question).results().map(each -> each.group(1)).collect(Collectors.joining());
    return () -> {
      Ctl.Result result = ctl.run(command + options);
      if (result.exitCode() == 4) {
        assertThat(result.err()).containsPattern("REVISION_CONFLICT|NOT_FOUND|No envelope");
      } else {
        assertThat(result.exitCode()).as(result.err()).isIn(0, 5);
      }
    };
  }
}
