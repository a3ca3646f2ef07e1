package io.restante.test.pipeline;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.pipeline.TransactionSteps.Beginning;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only the soak applies most of these rules, so a changed signature would go unnoticed. */
class QueueTransactionTest {
  @ParameterizedTest
  @EnumSource
  void transactionBeginsInAMethodOfTheServer(QueueTransaction deed) throws ClassNotFoundException {
    Beginning beginning = deed.transaction();
    Class<?> type = Class.forName(beginning.type(), false, getClass().getClassLoader());

    assertThat(Stream.of(type.getDeclaredMethods()).map(QueueTransactionTest::signature))
        .contains(beginning.method());
  }

  private static String signature(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getName)
        .collect(joining(", ", method.getName() + "(", ")"));
  }
}
