package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Reads the classes and descriptors of an archive and of those in it, one after another. It writes
 * no file.
 */
final class Archive {
  private static final int DEEPEST = 4;
  private static final int MAX_ENTRIES = 500_000;
  private static final long MAX_BYTES = 2L << 30;
  private static final Pattern NESTED = Pattern.compile("(?is).*[.][ejwrs]ar");
  private static final Pattern WANTED =
      Pattern.compile(
          "(?is).*([.](class|xml|properties)|application[\\w-]*[.]ya?ml|MANIFEST[.]MF)");
  private static final Pattern MODULE =
      Pattern.compile(".*?(?=WEB-INF/)|.*[.]ear!?/(?=lib/)|.*[.][ejw]ar!?/|");

  private final String name;
  private final Consumer<Input> reader;
  private int entries;
  private long bytes;

  private Archive(String name, Consumer<Input> reader) {
    this.name = name;
    this.reader = reader;
  }

  static boolean isArchive(String name) {
    return NESTED.matcher(name).matches();
  }

  /** Returns the path of the module that has a file. It can be empty in an unpacked archive. */
  static String moduleOf(String file) {
    return MODULE.matcher(file).results().findFirst().orElseThrow().group();
  }

  static void read(String name, Path path, Consumer<Input> reader) {
    try {
      new Archive(name, reader).read(path);
    } catch (NoSuchFileException missing) {
      throw Failure.invalid("The file " + name + " does not exist.");
    } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
      throw Failure.invalid(
          "%s cannot be read as an archive: %s.".formatted(name, Failure.reason(broken)));
    }
  }

  private void read(Path path) throws IOException {
    if (Files.isDirectory(path) || WANTED.matcher(name).matches()) {
      readFiles(path.toRealPath());
      return;
    }
    // Each name of an entry is valid in this encoding. Those that are marked as UTF-8 are read so.
    try (ZipFile zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1)) {
      for (ZipEntry entry : zip.stream().limit(MAX_ENTRIES + 1L).toList()) {
        try (InputStream content = zip.getInputStream(entry)) {
          readEntry(name + "!/" + entry.getName(), content, 1);
        }
      }
    }
  }

  private void readFiles(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).limit(MAX_ENTRIES + 1L).sorted().toList()) {
        try (InputStream content = Files.newInputStream(file)) {
          readEntry(Path.of(name).resolve(root.relativize(file)).toString(), content, 1);
        }
      }
    }
  }

  private void readEntry(String entry, InputStream content, int depth) throws IOException {
    if (++entries > MAX_ENTRIES || depth > DEEPEST) {
      throw Failure.invalid(name + " has more than 500,000 entries, or 4 levels of archives.");
    }
    Counted counted = new Counted(content);
    if (isArchive(entry)) {
      try (ZipInputStream zip = new ZipInputStream(counted, StandardCharsets.ISO_8859_1)) {
        for (ZipEntry next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
          readEntry(entry + "!/" + next.getName(), zip, depth + 1);
        }
      }
      counted.transferTo(OutputStream.nullOutputStream());
      // The stream takes a cut or foreign file for a short archive.
      if (!counted.hasEnd) {
        throw Failure.invalid(entry + " is no complete archive.");
      }
    } else if (WANTED.matcher(entry).matches()) {
      // Of a larger file, which is data, only the beginning is searched.
      reader.accept(new Input(entry.replace('\\', '/'), counted.readNBytes(Element.LARGEST_FILE)));
    }
    if (depth > 1) {
      // The stream of its archive would unpack the rest without counting it.
      counted.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** Counts unpacked bytes, and leaves the outer archive open. */
  private final class Counted extends FilterInputStream {
    /** The signature of the last record of an archive. */
    private static final int END = 0x504b0506;

    private int last;
    private boolean hasEnd;

    Counted(InputStream content) {
      super(content);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int read = super.read(buffer, offset, length);
      bytes += Math.max(0, read);
      for (int i = 0; i < read; i++) {
        last = (last << Byte.SIZE) | Byte.toUnsignedInt(buffer[offset + i]);
        hasEnd |= last == END;
      }
      if (bytes > MAX_BYTES) {
        throw Failure.invalid(name + " unpacks to more than the limit of 2 GiB.");
      }
      return read;
    }

    @Override
    public void close() {}
  }
}
