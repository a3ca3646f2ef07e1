package io.restante.platform.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class InternalsCheckTest {
  private static final List<ServerMember> MEMBERS =
      List.of(ServerMember.TIMER_IS_ACTIVE, ServerMember.REGISTRY_KEY);

  static class Expected {
    final Object key = "key";

    boolean isActive() {
      return true;
    }
  }

  static final class Inheriting extends Expected {}

  static final class Changed {
    final Object key = "key";

    boolean isActive(boolean answer) {
      return answer;
    }
  }

  @Test
  void inheritedMembersPassTheCheckAndCanBeUsed() throws ReflectiveOperationException {
    assertThat(InternalsCheck.warnings(MEMBERS, type -> Inheriting.class)).isEmpty();
    assertThat(ServerMember.TIMER_IS_ACTIVE.call(new Inheriting())).isEqualTo(true);
    assertThat(ServerMember.REGISTRY_KEY.read(new Inheriting())).isEqualTo("key");
  }

  @Test
  void methodWithOtherParametersFailsTheCheckAndTheCall() {
    assertThat(InternalsCheck.warnings(MEMBERS, type -> Changed.class))
        .singleElement()
        .asString()
        .contains("TimerImpl.isActive.", "Urgent tasks wait");
    assertThatThrownBy(() -> ServerMember.TIMER_IS_ACTIVE.call(new Changed()))
        .isInstanceOf(NoSuchMethodException.class)
        .hasMessage("TimerImpl.isActive");
  }

  @Test
  void missingClassesGiveOneWarningForEachFeature() {
    List<ServerMember> all = List.of(ServerMember.values());

    List<String> warnings = InternalsCheck.warnings(all, ServerClass::load);

    assertThat(warnings).hasSize(7);
    assertThat(String.join(" ", warnings)).contains(all.stream().map(ServerMember::label).toList());
  }
}
