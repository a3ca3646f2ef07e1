package io.restante.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoredChecksTest {
  private static final List<HealthCheck> CHECKS =
      List.of(HealthCheck.up("database", null), HealthCheck.up("schema", "024"));

  @Test
  void theCommitFollowsTheValuesThatEarlierBuildsRead() {
    StoredChecks stored = new StoredChecks(CHECKS, "1a2b");

    assertThat(stored.write())
        .isEqualTo("[[\"database\",\"UP\",null,\"1a2b\"],[\"schema\",\"UP\",\"024\"]]");
    assertThat(StoredChecks.read(stored.write())).isEqualTo(stored);
  }

  @Test
  void theChecksOfAnEarlierBuildHaveNoCommit() {
    assertThat(StoredChecks.read("[[\"database\",\"UP\",null],[\"schema\",\"UP\",\"024\"]]"))
        .isEqualTo(new StoredChecks(CHECKS, null));
  }
}
