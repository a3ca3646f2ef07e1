package io.restante.ctl.preflight;

import io.restante.identifier.SettingNames;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of unknown variables, and of unknown system properties in the options of the JVM. */
public final class NameCheck {
  private static final Pattern PROPERTY = Pattern.compile("-D(restante\\.[^=\\s\"']+)");

  private NameCheck() {}

  public static void run(Variables variables, Findings findings) {
    String options = variables.get("RESTANTE_JAVA_OPTS", "") + ' ' + variables.get("JAVA_OPTS", "");
    Stream<String> properties = PROPERTY.matcher(options).results().map(found -> found.group(1));
    SettingNames.warnings(properties, variables.all())
        .forEach(warning -> findings.warn("environment", warning));
  }
}
