package io.restante.ctl.session;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that all commands have. */
@Command(
    name = "restantectl",
    description = "The command line of Restante.",
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "%nExit codes:%n",
    footer = {
      "  restantectl create queue hello",
      "  restantectl send hello '{\"item\":\"lamp\"}'",
      "  restantectl receive hello",
      "  restantectl send --help",
      "",
      "The token comes from RESTANTE_TOKEN or --token-file. Without a URL and a token,",
      "restantectl uses the current context, or the development server of .restante/run.json."
    })
public final class Root {
  @Option(
      names = "--url",
      paramLabel = "URL",
      scope = ScopeType.INHERIT,
      description = "The server. Default: RESTANTE_URL.")
  String url;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "A file with the token. Default: RESTANTE_TOKEN.")
  String tokenFile;

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "The certificates to trust. Default: RESTANTE_CA_FILE.")
  String caFile;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "A named connection. Default: RESTANTE_CONTEXT.")
  String context;

  @Option(
      names = {"-d", "--domain"},
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "The domain. Default: RESTANTE_DOMAIN, or main.")
  String domain;

  @Option(
      names = "--timeout",
      converter = TimeArguments.Seconds.class,
      paramLabel = "SECONDS",
      scope = ScopeType.INHERIT,
      description = "The time for a request. Default: 30.")
  int timeout = 30;

  @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print only JSON.")
  boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  boolean version;
}
