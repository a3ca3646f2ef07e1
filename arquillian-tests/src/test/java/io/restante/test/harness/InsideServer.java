package io.restante.test.harness;

import java.io.File;
import java.net.URISyntaxException;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.hamcrest.Matcher;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Archives for tests that run inside the shared server, next to the deployed EAR, and call its
 * session beans.
 */
public final class InsideServer {

  /** Gives the archive access to the classes of the EAR and its beans, so that it needs no copy. */
  private static final String DEPENDENCIES =
      """
      <jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
        <deployment>
          <dependencies>
            <module name="deployment.restante.ear"/>
            <module name="deployment.restante.ear.restante-ejb.jar"/>
            %s
          </dependencies>
        </deployment>
      </jboss-deployment-structure>
      """;

  private static final String LIBRARIES = "test-libraries.war";

  private InsideServer() {}

  /**
   * Returns a web archive with the test and more test classes, which can use AssertJ and
   * Awaitility. The test gets beans of the EAR by {@code @EJB(lookup =
   * "java:global/restante/restante-ejb/<Bean>!<interface>")}.
   */
  public static WebArchive archive(Class<?> test, Class<?>... more) {
    deployLibraries();
    String libraries = "<module name=\"deployment." + LIBRARIES + "\"/>";
    return archive(new StringAsset(DEPENDENCIES.formatted(libraries)), test, more);
  }

  /** Returns a web archive without the libraries of tests, which any server can deploy. */
  public static WebArchive application(Class<?> servlet, Class<?>... more) {
    return archive(dependencies(), servlet, more);
  }

  private static WebArchive archive(Asset dependencies, Class<?> first, Class<?>... more) {
    return ShrinkWrap.create(WebArchive.class, first.getSimpleName() + ".war")
        .addClass(first)
        .addClasses(more)
        .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
        .addAsWebInfResource(dependencies, "jboss-deployment-structure.xml");
  }

  /** The archives share the libraries, so that these are packed, indexed and loaded only once. */
  private static synchronized void deployLibraries() {
    Management management = TestServer.management();
    if (!management.exists("deployment", LIBRARIES)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, LIBRARIES)
              .addAsLibraries(
                  jarOf(Assertions.class), jarOf(Awaitility.class), jarOf(Matcher.class)));
    }
  }

  /** Returns the descriptor by which a deployment uses the classes of Restante. */
  public static Asset dependencies() {
    return new StringAsset(DEPENDENCIES.formatted(""));
  }

  /** Returns the jar from which a class was loaded, to add it as a library. */
  public static File jarOf(Class<?> type) {
    try {
      return new File(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
