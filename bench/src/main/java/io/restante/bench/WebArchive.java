package io.restante.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * An application of the benchmark that runs on a server.
 *
 * @param classes the qualified names of its classes
 * @param files the paths and the texts of its other files
 */
public record WebArchive(String name, List<String> classes, Map<String, String> files) {
  /** Returns the directory whose files a server deploys. */
  public static Path deployments(WildFlyServer server) {
    return server.dataDirectory().resolveSibling("deployments");
  }

  /** Gives the archive to a running server. Returns its address, which may not serve yet. */
  public URI deployOn(WildFlyServer server) {
    Path deployments = deployments(server);
    try {
      Path draft = Files.createTempFile(deployments.getParent(), name, ".part");
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(draft))) {
        for (String type : classes) {
          String path = "/" + type.replace('.', '/') + ".class";
          zip.putNextEntry(new ZipEntry("WEB-INF/classes" + path));
          try (InputStream content = WebArchive.class.getResourceAsStream(path)) {
            content.transferTo(zip);
          }
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
          zip.putNextEntry(new ZipEntry(file.getKey()));
          zip.write(file.getValue().getBytes(UTF_8));
        }
      }
      Files.move(draft, deployments.resolve(name + ".war"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return URI.create("http://localhost:" + server.httpPort() + "/" + name + "/");
  }
}
