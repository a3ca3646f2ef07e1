package io.restante.release;

import io.restante.server.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/** The file {@code SHA256SUMS}, in the format of {@code sha256sum --check}. */
final class Checksums {

  private Checksums() {}

  /** Writes the checksums of all files below the folder. */
  static void write(Path folder) throws IOException {
    writeForMaven(folder.resolve("maven"));
    StringBuilder lines = new StringBuilder();
    for (Path file : Directories.files(folder)) {
      lines.append(hash("SHA-256", file)).append("  ").append(folder.relativize(file)).append('\n');
    }
    Files.writeString(folder.resolve("SHA256SUMS"), lines);
  }

  /** Maven compares each file of a repository with the checksum beside it. */
  private static void writeForMaven(Path repository) throws IOException {
    for (Path file : Directories.files(repository)) {
      writeBeside(file, "SHA-1");
    }
  }

  /** Writes a file such as {@code name.jar.sha1}. */
  static void writeBeside(Path file, String algorithm) throws IOException {
    String ending = algorithm.replace("-", "").toLowerCase(Locale.ROOT);
    Files.writeString(Path.of(file + "." + ending), hash(algorithm, file));
  }

  private static String hash(String algorithm, Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      MessageDigest digest = MessageDigest.getInstance(algorithm);
      new DigestInputStream(content, digest).transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
