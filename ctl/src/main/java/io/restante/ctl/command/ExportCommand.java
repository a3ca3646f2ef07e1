package io.restante.ctl.command;

import io.restante.ctl.api.Omitted;
import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.definition.Export;
import io.restante.ctl.definition.Visibility;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.yaml.YamlWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "export",
    description = "Write the definitions of all domains and principals, or of --domain, as YAML.",
    footer = {
      "  restantectl export --without mailboxes,devices --output restante.yaml",
      "  restantectl export --domain shop > shop.yaml"
    })
final class ExportCommand implements Action {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write a new file instead of the standard output.")
  String output;

  @Option(names = "--overwrite", description = "Replace the file, with its comments and items.")
  boolean overwrite;

  @Option(
      names = "--visible",
      description = "Write only the part of --domain that your grants show.")
  boolean visible;

  @Option(
      names = "--without",
      split = ",",
      paramLabel = "KIND",
      description = "Leave out kinds: " + Omitted.WORDS + ".")
  List<String> without = new ArrayList<>();

  @Option(names = "--without-items", description = "Leave out the content that schedules send.")
  boolean withoutItems;

  @Override
  public ExitCode run(Session session) {
    Terminal terminal = session.terminal();
    Path file = output == null || output.equals("-") ? null : terminal.path(output);
    if (file != null && Files.exists(file) && !(overwrite && Files.isRegularFile(file))) {
      throw Failure.invalid(
          overwrite
              ? output + " is no regular file."
              : output
                  + " exists, and may have items that no export has. To"
                  + " replace it, add --overwrite.");
    }
    session
        .chosenDomain()
        .filter(domain -> !visible)
        .ifPresent(domain -> requireAllVisible(session, domain));
    Export.Parts parts = new Export.Parts(!withoutItems, Omitted.parse(without));
    Map<String, Object> document =
        Export.document(session.api(), terminal, session.chosenDomain().orElse(null), parts);
    List<String> lines =
        session.json() ? List.of(Json.write(document)) : YamlWriter.lines(document);
    if (file == null) {
      lines.forEach(terminal::print);
    } else {
      terminal.writeFile(output, lines);
    }
    if (lines.stream().mapToLong(line -> line.length() + 1L).sum()
        > DefinitionReader.LARGEST_FILE) {
      terminal.note("The export is too large for apply. Split it, or export each --domain.");
    }
    return ExitCode.OK;
  }

  private static void requireAllVisible(Session session, String domain) {
    List<String> missing = Visibility.missingGrants(session.api(), domain);
    if (!missing.isEmpty()) {
      throw new Failure(
          ExitCode.REFUSED,
          List.of(
              "Your grants may hide a part of the domain %s, and apply --prune would delete what a file lacks."
                  .formatted(domain),
              "You lack: " + String.join(", ", missing) + ".",
              "To export only what you see, add --visible."));
    }
  }
}
