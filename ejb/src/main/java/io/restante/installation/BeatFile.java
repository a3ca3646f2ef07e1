package io.restante.installation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jboss.logging.Logger;

/**
 * Keeps the node's last heartbeat counter ({@link CommittedBeat}) in a file, so that the next start
 * can detect a restore of the database. The file has one line with a checksum. A crash leaves the
 * new beat or an earlier one. An earlier beat is harmless, because the database has a higher one.
 */
final class BeatFile {
  private static final Logger LOG = Logger.getLogger(BeatFile.class);
  private static final Pattern LINE = Pattern.compile("((\\S+) (\\d{1,18}) (true|false)) (\\d+)\n");
  private static final int MAX_BYTES = 200;

  private final Path file;
  private boolean failing;

  BeatFile(Path file) {
    this.file = file;
  }

  /** Returns {@link CommittedBeat#NONE} if the file is missing or damaged. */
  CommittedBeat read() {
    try (InputStream content = Files.newInputStream(file)) {
      Matcher line = LINE.matcher(new String(content.readNBytes(MAX_BYTES), ISO_8859_1));
      if (line.matches() && checksum(line.group(1)).equals(line.group(5))) {
        return new CommittedBeat(
            line.group(2), Long.parseLong(line.group(3)), Boolean.parseBoolean(line.group(4)));
      }
      LOG.warnf("The file %s is damaged, so it cannot show a restore. It is replaced.", file);
    } catch (NoSuchFileException e) {
      LOG.debugf("The file %s does not exist yet.", file);
    } catch (IOException e) {
      LOG.warnf("The file %s cannot be read, so it cannot show a restore: %s", file, e);
    }
    return CommittedBeat.NONE;
  }

  /** Replaces the file in one step. If this fails, the log has one warning until it succeeds. */
  void write(CommittedBeat beat) {
    String values = beat.installationId() + " " + beat.number() + " " + beat.startedRestored();
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.writeString(
          next,
          values + " " + checksum(values) + "\n",
          ISO_8859_1,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.DSYNC);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warnf(
            "The file %s cannot be written, so the next start may miss a restore: %s", file, e);
      }
      failing = true;
    }
  }

  private static String checksum(String values) {
    CRC32 sum = new CRC32();
    sum.update(values.getBytes(ISO_8859_1));
    return Long.toString(sum.getValue());
  }
}
