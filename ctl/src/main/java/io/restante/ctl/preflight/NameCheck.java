package io.restante.ctl.preflight;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.ctl.terminal.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the variables that look like those of Restante, but that no program reads. */
public final class NameCheck {

  /** The settings of peers, and what Kubernetes sets for a Service. */
  private static final Pattern OPEN_NAMES =
      Pattern.compile(
          "RESTANTE_(PEER_.+_(URL|TOKEN|TRUST|KEYSTORE|KEYSTORE_PASSWORD)|(.+_)?(SERVICE_(HOST|PORT.*)|PORT_\\d+_TCP.*))");

  private NameCheck() {}

  public static void run(Variables variables, Findings findings) {
    List<String> known = known();
    for (String name : new TreeSet<>(variables.all().keySet())) {
      String plain = name.replaceFirst("(?<=_PASSWORD|_TOKEN|_SECRET)_FILE$", "");
      if (name.toUpperCase(Locale.ROOT).startsWith("RESTANTE_")
          && !known.contains(plain)
          && !OPEN_NAMES.matcher(plain).matches()
          && !variables.get(name, "").startsWith("tcp://")) {
        findings.warn(
            "environment",
            "Restante has no variable %s. The nearest one is %s."
                .formatted(name, Texts.nearest(name, known)));
      }
    }
  }

  private static List<String> known() {
    try (InputStream names = NameCheck.class.getResourceAsStream("variables.txt")) {
      return new String(names.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
