package io.restante.junit;

import io.restante.client.mapper.PayloadMapper;
import io.restante.identifier.Identifiers;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts Restante once for the JVM, as a remote container for Arquillian. It sets the system
 * property {@code restante.test.management.port} for {@code arquillian.xml}, so register it before
 * Arquillian's extension.
 *
 * <p>A test gets the domain {@code main} as a parameter of the type {@link TestRestante}. All tests
 * with this extension share this domain, and nothing empties it between them.
 */
public final class RestanteForArquillian extends RestanteExtension implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext testClass) {
    DevServer server = Installation.shared().server();
    if (server == null) {
      throw new IllegalStateException(
          "RestanteForArquillian needs the embedded server. Remove RESTANTE_TEST_ENDPOINT.");
    }
    System.setProperty("restante.test.management.port", Integer.toString(server.managementPort()));
  }

  @Override
  TestRestante create(ExtensionContext test) {
    return new TestRestante(Installation.shared(), Identifiers.MAIN_DOMAIN, PayloadMapper.none());
  }
}
