package io.restante.access.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CallerInterceptorTest {
  private boolean namesAreUnavailable;

  private final PolicyCache policies =
      new PolicyCache() {
        @Override
        Optional<String> applicationId(String name) {
          return Optional.of("id-1").filter(id -> name.equals("backend"));
        }

        @Override
        Optional<String> applicationName(String principalId) {
          if (namesAreUnavailable) {
            throw new IllegalStateException("The database is down.");
          }
          return Optional.of("backend").filter(name -> principalId.equals("id-1"));
        }
      };

  @Test
  void theBeanGetsTheIdOfANamedCaller() throws Exception {
    assertThat(call(Caller.named("backend"), caller -> caller)).isEqualTo(new Caller("id-1"));
  }

  @Test
  void anIdIsNotLookedUpAsAName() throws Exception {
    assertThat(call(new Caller("backend"), caller -> caller)).isEqualTo(new Caller("backend"));
  }

  @Test
  void anUnknownNameIsRefusedAndNotQuoted() {
    assertThatThrownBy(() -> call(Caller.named("device:main:bob"), caller -> caller))
        .hasMessageNotContaining("bob")
        .isInstanceOfSatisfying(
            RestanteException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UNAUTHENTICATED));
  }

  @Test
  void aRefusalHasTheNameOfAnApplicationAndOnlyTheIdOfOthers() {
    assertThatThrownBy(() -> call(new Caller("id-1"), this::forbid))
        .hasMessage("No. The caller is the principal backend (id-1).");
    assertThatThrownBy(() -> call(new Caller("id-2"), this::forbid))
        .hasMessage("No. The caller is the principal id-2.");
  }

  @Test
  void aRefusalStaysIfTheNameCannotBeRead() {
    namesAreUnavailable = true;

    assertThatThrownBy(() -> call(new Caller("id-1"), this::forbid))
        .hasMessage("No. The caller is the principal id-1.");
  }

  @Test
  void otherErrorsKeepTheirType() {
    NotFoundException missing = new NotFoundException();

    assertThatThrownBy(
            () ->
                call(
                    Caller.named("backend"),
                    caller -> {
                      throw missing;
                    }))
        .isSameAs(missing);
  }

  private Object forbid(Object caller) {
    throw new RestanteException(ErrorCode.FORBIDDEN, "No.");
  }

  /** Calls a bean whose method gets the caller. */
  @SuppressWarnings("UnnecessaryAssignment") // This test has no container to inject the field.
  private Object call(Caller caller, UnaryOperator<Object> bean) throws Exception {
    AtomicReference<Object[]> parameters = new AtomicReference<>(new Object[] {caller});
    CallerInterceptor interceptor = new CallerInterceptor();
    interceptor.names = new PrincipalNames(policies);
    return interceptor.call(
        (InvocationContext)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {InvocationContext.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "getParameters" -> parameters.get();
                      case "setParameters" -> parameters.getAndSet((Object[]) arguments[0]);
                      case "proceed" -> bean.apply(parameters.get()[0]);
                      default -> throw new UnsupportedOperationException(method.getName());
                    }));
  }
}
