package io.restante.junit;

import io.restante.client.mapper.PayloadMapper;
import io.restante.identifier.Identifiers;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a server for each test of a {@link RestanteArchiveTest}. */
final class ServerPerTest extends RestanteExtension {
  @Override
  TestRestante create(ExtensionContext test) {
    Installation own = Installation.forOneTest(variables(annotation(test).environment()));
    return new TestRestante(own, Identifiers.MAIN_DOMAIN, PayloadMapper.none());
  }

  /** A nested class has the annotation of its outer class. */
  private static RestanteArchiveTest annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), RestanteArchiveTest.class)
        .orElseGet(() -> annotation(context.getParent().orElseThrow()));
  }

  private static Map<String, String> variables(String... entries) {
    Map<String, String> variables = new HashMap<>();
    for (String entry : entries) {
      String[] parts = entry.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank()) {
        throw new IllegalArgumentException(
            "Write each entry of the environment of @RestanteArchiveTest as NAME=value.");
      }
      variables.put(parts[0].strip(), parts[1].strip());
    }
    return variables;
  }
}
