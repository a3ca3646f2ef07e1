package io.restante.junit;

import io.restante.client.mapper.PayloadMapper;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Starts a real Restante once for the JVM, and gives each test its own domain. A test and its
 * {@code BeforeEach} and {@code AfterEach} methods get it as a parameter of the type {@link
 * TestRestante}.
 */
public class RestanteExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(RestanteExtension.class);

  private final PayloadMapper mapper;

  /** Creates the extension for {@code @ExtendWith}. Its clients have no mapper. */
  public RestanteExtension() {
    this(PayloadMapper.none());
  }

  /** Creates the extension for {@code @RegisterExtension}, with a mapper for typed payloads. */
  public RestanteExtension(PayloadMapper mapper) {
    this.mapper = Objects.requireNonNull(mapper);
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    test.getStore(NAMESPACE).put(TestRestante.class, create(test));
  }

  @Override
  public void afterEach(ExtensionContext test) {
    find(test).ifPresent(restante -> restante.close(test.getExecutionException()));
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == TestRestante.class;
  }

  @Override
  public TestRestante resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return find(test)
        .orElseThrow(
            () ->
                new ParameterResolutionException(
                    "Each test has its own TestRestante. Take it in the test, or in a @BeforeEach method."));
  }

  TestRestante create(ExtensionContext test) {
    return new TestRestante(mapper);
  }

  private static Optional<TestRestante> find(ExtensionContext test) {
    return Optional.ofNullable(
        test.getStore(NAMESPACE).get(TestRestante.class, TestRestante.class));
  }
}
