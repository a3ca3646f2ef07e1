package io.restante.ctl.artemis;

import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.yaml.YamlWriter;
import io.restante.identifier.Identifiers;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "from-artemis",
    description =
        "Check a WildFly configuration and archives before a move, and write definitions.",
    footer = {
      "  restantectl from-artemis standalone-full.xml shop.war --output restante.yaml",
      "  restantectl from-artemis domain.xml --profile full -D shop.attempts=5 --json"
    })
public final class FromArtemisCommand implements Action {
  @Parameters(
      index = "0",
      paramLabel = "CONFIGURATION",
      description = "A standalone*.xml or domain.xml of WildFly or EAP.")
  String configuration;

  @Parameters(
      index = "1..*",
      paramLabel = "ARCHIVE",
      description = "An EAR, WAR or JAR, also unpacked, or a -jms.xml or -ds.xml.")
  List<String> archives = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write the definitions to a new file.")
  String output;

  @Option(names = "--profile", paramLabel = "NAME", description = "The profile of a domain.xml.")
  String profile;

  @Option(names = "--overwrite", description = "Replace the file.")
  boolean overwrite;

  @Option(
      names = {"-D", "--property"},
      paramLabel = "NAME=VALUE",
      description = "A system property of the server, for its expressions.")
  Map<String, String> properties = new HashMap<>();

  @Override
  public ExitCode run(Session session) {
    Terminal terminal = session.terminal();
    requireUsableOutput(terminal);
    if (session
        .chosenDomain()
        .filter(domain -> !domain.equals(Identifiers.MAIN_DOMAIN))
        .isPresent()) {
      throw Failure.invalid("The destinations of JMS are in the domain main. Leave out --domain.");
    }
    if (Archive.isArchive(configuration)) {
      throw Failure.invalid("Name the configuration first, and then the archives.");
    }
    Report report = new Report();
    Element server =
        new ConfigurationFile(profile, properties.keySet(), report)
            .read(terminal.read(configuration, Element.LARGEST_FILE));
    Expressions values = new Expressions(server, properties, terminal.environment(), report);
    Destinations destinations = new Destinations(new AddressSettings(values, report), report);
    ServerConfiguration reader = new ServerConfiguration(values, destinations, report);
    reader.read(server);
    boolean hasSeveralNodes = ConfigurationFile.hasSeveralNodes(server);
    archives.forEach(
        archive -> new Application(reader, hasSeveralNodes).read(archive, terminal.path(archive)));
    Map<String, Object> definitions = destinations.definitions();
    if (output != null) {
      terminal.writeFile(output, YamlWriter.lines(definitions));
    }
    List<String> lines = new ArrayList<>(report.lines());
    lines.add(
        output == null
            ? "To write the definitions of %s, add --output FILE.".formatted(destinations.summary())
            : "%s has the definitions of %s. Apply it before the applications start."
                .formatted(output, destinations.summary()));
    session.result(
        JsonObject.of("findings", report.json()).withJson("definitions", Json.write(definitions)),
        lines);
    return report.hasProblems() ? ExitCode.FOUND : ExitCode.OK;
  }

  private void requireUsableOutput(Terminal terminal) {
    if ("-".equals(output)) {
      throw Failure.invalid("The standard output has the findings. Name a file, or use --json.");
    }
    if (output != null
        && Files.exists(terminal.path(output))
        && !(overwrite && Files.isRegularFile(terminal.path(output)))) {
      throw Failure.invalid(
          output
              + (overwrite ? " is no regular file." : " exists. To replace it, add --overwrite."));
    }
  }
}
