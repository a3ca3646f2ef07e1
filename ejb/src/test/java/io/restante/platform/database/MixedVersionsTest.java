package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.MixedVersions.NodeBuild;
import java.util.List;
import org.junit.jupiter.api.Test;

class MixedVersionsTest {
  private final MixedVersions versions = new MixedVersions();

  @Test
  void featureIsUnavailableOnlyWhileANodeLacksItsMigration() {
    versions.update(List.of(new NodeBuild("paris", "0.1.0", 16)));

    assertThatCode(() -> versions.require(16, "Priorities")).doesNotThrowAnyException();
    assertThatThrownBy(() -> versions.require(17, "Text bodies"))
        .hasMessageStartingWith("Text bodies cannot be used while a node runs an earlier build")
        .hasMessageNotContaining("paris")
        .isInstanceOfSatisfying(
            RestanteException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UNAVAILABLE));

    versions.update(List.of());
    assertThatCode(() -> versions.require(17, "Text bodies")).doesNotThrowAnyException();
  }
}
