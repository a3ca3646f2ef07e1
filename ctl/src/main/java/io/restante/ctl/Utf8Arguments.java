package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.ctl.terminal.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Repairs the arguments of the process. With {@code LANG=C}, as in containers and cron jobs, Java
 * replaces each byte outside of ASCII, and a message would be sent with other text than was typed.
 */
final class Utf8Arguments {
  private static final String REPLACED = "\uFFFD";

  private Utf8Arguments() {}

  static String[] of(String[] decoded) {
    if (Stream.of(decoded).noneMatch(argument -> argument.contains(REPLACED))) {
      return decoded;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(Path.of("/proc/self/cmdline")));
      String[] all = UTF_8.newDecoder().decode(bytes).toString().split("\0", -1);
      int end = all.length - 1;
      String[] own = Arrays.copyOfRange(all, Math.max(0, end - decoded.length), end);
      if (ascii(own).equals(ascii(decoded))) {
        return own;
      }
    } catch (IOException ignored) {
      // The system is not Linux, or the bytes are not UTF-8. The advice is the same.
    }
    throw Failure.invalid(
        "An argument is not text in this locale. Set LC_ALL=C.UTF-8, or use a file instead.");
  }

  private static List<String> ascii(String[] arguments) {
    return Stream.of(arguments).map(argument -> argument.replaceAll("\\P{ASCII}", "")).toList();
  }
}
