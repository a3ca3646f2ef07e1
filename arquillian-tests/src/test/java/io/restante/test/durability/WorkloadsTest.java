package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

class WorkloadsTest {
  private enum Step {
    PASSES,
    TIMES_OUT,
    LOSES;

    void run() {
      if (this == TIMES_OUT) {
        throw new ConditionTimeoutException("waited");
      }
      if (this == LOSES) {
        throw new AssertionError("lost");
      }
    }
  }

  private final List<String> log = new ArrayList<>();
  private int runs;
  private int kills;

  @Test
  void stalledWorkloadThatKeptItsGuaranteesIsRepeatedVisibly() throws Throwable {
    run(new Scripted(Step.TIMES_OUT, Step.PASSES), new Scripted(Step.PASSES, Step.PASSES))
        .getExecutable()
        .execute();

    assertThat(kills).isEqualTo(2);
    assertThat(log).singleElement().asString().startsWith(Workloads.REPEATED + "Scripted");
  }

  @Test
  void secondStallFails() {
    DynamicTest result =
        run(new Scripted(Step.TIMES_OUT, Step.PASSES), new Scripted(Step.TIMES_OUT, Step.PASSES));

    assertThatThrownBy(result.getExecutable()::execute).hasMessageContaining("no progress twice");
  }

  @Test
  void brokenGuaranteeIsNeverRepeated() {
    requireFinalFailure(new Scripted(Step.PASSES, Step.LOSES), "lost");
  }

  @Test
  void failureDuringTheLoadIsNeverRepeated() {
    requireFinalFailure(new Scripted(Step.LOSES, Step.PASSES), "lost");
  }

  @Test
  void stallThatComesFromALostMessageIsNeverRepeated() {
    requireFinalFailure(new Scripted(Step.TIMES_OUT, Step.LOSES), "lost");
  }

  @Test
  void verificationThatWaitsInVainIsNeverRepeated() {
    requireFinalFailure(new Scripted(Step.TIMES_OUT, Step.TIMES_OUT), "waited");
  }

  private void requireFinalFailure(Workload first, String cause) {
    DynamicTest result = run(first, new Scripted(Step.PASSES, Step.PASSES));

    assertThatThrownBy(result.getExecutable()::execute)
        .hasMessageContainingAll("Scripted failed", cause);
    assertThat(runs).isOne();
    assertThat(log).isEmpty();
  }

  private DynamicTest run(Workload... attempts) {
    Supplier<Workload> kind = () -> attempts[runs++];
    List<DynamicTest> results =
        Workloads.run(List.of(kind), List.of(() -> kills++), log::add).toList();
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  private record Scripted(Step progress, Step verification) implements Workload {
    @Override
    public void start() {}

    @Override
    public void awaitProgress() {
      progress.run();
    }

    @Override
    public void verify() {
      verification.run();
    }

    @Override
    public void close() {}
  }
}
