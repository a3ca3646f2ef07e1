package io.restante.test.jms;

import static io.restante.test.jms.ReleasedApplicationsIT.ANSWERS;
import static io.restante.test.jms.ReleasedApplicationsIT.ARCHIVE;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.jms.recorded.CaseServlet;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the application archive of the last release, and its answers on the EAR, the adapter and
 * the driver of that release. It is no test, and runs only by its name: see {@code
 * compatibility/README.md}.
 */
class RecordApplication {

  @Test
  void write(@TempDir Path modules, @TempDir Path scratch)
      throws IOException, InterruptedException {
    Baseline release = Baseline.toRecord();
    ShrinkWrap.create(WebArchive.class)
        .addPackage(CaseServlet.class.getPackage())
        .addAsWebInfResource(new File("../example/src/main/webapp/WEB-INF/jboss-ejb3.xml"))
        .setManifest(new StringAsset("Dependencies: io.restante.jms\n"))
        .as(ZipExporter.class)
        .exportTo(ARCHIVE.toFile(), true);
    Path ear = Files.copy(ReleasedBuild.ear(release), scratch.resolve("restante.ear"));
    try (OwnServer own = ReleasedModulesIT.serverOf(release, modules).ear(0, ear).start();
        Management server = own.management(0)) {
      Files.write(ANSWERS, ReleasedApplicationsIT.answers(server, own.rootUri(0)));
    }
  }
}
