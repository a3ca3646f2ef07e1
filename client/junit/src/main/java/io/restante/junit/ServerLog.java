package io.restante.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/** The end of a server's log, which a failed test shows as a suppressed exception. */
final class ServerLog extends Exception {
  private static final long serialVersionUID = 1L;
  private static final int MAX_LINES = 60;
  private static final int MAX_LINE_LENGTH = 1_000;

  ServerLog(Path file) {
    super("The end of the server's log, without stack frames:\n" + end(file), null, false, false);
  }

  private static String end(Path file) {
    Deque<String> lines = new ArrayDeque<>();
    try (var log = new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
      for (String line = log.readLine(); line != null; line = log.readLine()) {
        if (!line.isBlank() && !line.startsWith("\t")) {
          lines.addLast(line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)));
        }
        if (lines.size() > MAX_LINES) {
          lines.removeFirst();
        }
      }
    } catch (IOException e) {
      lines.addLast("The log cannot be read: " + e);
    }
    return String.join("\n", lines);
  }
}
