package io.restante.test.operator;

import io.restante.test.fixture.TestDomain;
import io.restante.test.operator.DestructiveAction.Meanwhile;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An action never removes more than it has said, whatever happens until its confirmation. */
interface DestructionContract {

  TestDomain domain();

  /**
   * Asks for the effect of an action, and requires its statement.
   *
   * @return confirms the action, and requires that it is done or refused as outdated
   */
  Runnable look(DestructiveAction action, Colleague colleague);

  static Stream<Arguments> courses() {
    return Stream.of(DestructiveAction.values())
        .flatMap(action -> Stream.of(Meanwhile.values()).map(each -> Arguments.of(action, each)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("io.restante.test.operator.DestructionContract#courses")
  default void actionRemovesNoMoreThanItHasSaid(DestructiveAction action, Meanwhile meanwhile) {
    Colleague colleague = Colleague.in(domain(), "");
    colleague.run(action.before);
    Runnable confirmation = look(action, colleague);

    colleague.run(action.course(meanwhile).steps());
    confirmation.run();

    colleague.run(action.course(meanwhile).checks());
  }
}
