package io.restante.test.client.outbox;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.TestServer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** A released client, by the name of its folder in {@code compatibility}. */
record Release(String name) {
  /** Has the libraries of the tests, but no class of Restante. */
  private static final ClassLoader LIBRARIES =
      new ClassLoader(ClassLoader.getPlatformClassLoader()) {
        @Override
        protected Class<?> findClass(String type) throws ClassNotFoundException {
          if (type.startsWith("io.restante.")) {
            throw new ClassNotFoundException(type);
          }
          return Release.class.getClassLoader().loadClass(type);
        }
      };

  Path file(String path) {
    return new Baseline(name).file(path).toAbsolutePath();
  }

  /** Runs a method of {@link ReleasedProgram} with the jars of this release. */
  void run(String method, ApplicationDatabase database, TestDomain domain) throws Exception {
    Baseline release = new Baseline(name);
    URL[] classPath = {
      ReleasedBuild.file(release, "restante-api.jar").toUri().toURL(),
      ReleasedBuild.file(release, "restante-client.jar").toUri().toURL(),
      InsideServer.jarOf(ReleasedProgram.class).toURI().toURL()
    };
    try (URLClassLoader loader = new URLClassLoader(classPath, LIBRARIES);
        AutoCloseable program =
            loader
                .loadClass(ReleasedProgram.class.getName())
                .asSubclass(AutoCloseable.class)
                .getConstructor(String.class, String.class, String.class, String.class)
                .newInstance(
                    TestServer.baseUri().toString(),
                    TestServer.adminToken(),
                    database.location(),
                    domain.domain())) {
      program.getClass().getMethod(method).invoke(program);
    }
  }
}
