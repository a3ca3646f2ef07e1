package io.restante.release.archive;

import java.nio.file.Path;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The application of these tests: a WAR with an MDB and a servlet, which call session beans. */
final class Fleet {
  private Fleet() {}

  static WebArchive archive() {
    return ShrinkWrap.create(WebArchive.class, "fleet.war")
        .addClasses(Dispatcher.class, SendServlet.class)
        .addAsWebInfResource(
            "fleet/jboss-deployment-structure.xml", "jboss-deployment-structure.xml")
        .addAsWebInfResource("fleet/jboss-ejb3.xml", "jboss-ejb3.xml");
  }

  static Path write(WebArchive archive, Path directory) {
    Path file = directory.resolve(archive.getName());
    archive.as(ZipExporter.class).exportTo(file.toFile(), true);
    return file;
  }
}
