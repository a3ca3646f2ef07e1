package io.restante.ctl.command;

import io.restante.ctl.artemis.FromArtemisCommand;
import io.restante.ctl.operation.ArtemisCommand;
import io.restante.ctl.operation.AuditCommand;
import io.restante.ctl.operation.CommitCommand;
import io.restante.ctl.operation.DeadLettersCommand;
import io.restante.ctl.operation.DecisionTableCommand;
import io.restante.ctl.operation.DeviceCommand;
import io.restante.ctl.operation.GrantCommand;
import io.restante.ctl.operation.InboxCommand;
import io.restante.ctl.operation.IssuerCommand;
import io.restante.ctl.operation.MailboxCommand;
import io.restante.ctl.operation.MessageCommand;
import io.restante.ctl.operation.OutboxCommand;
import io.restante.ctl.operation.PurgeCommand;
import io.restante.ctl.operation.ReplayCommand;
import io.restante.ctl.operation.SagaCommand;
import io.restante.ctl.operation.ScheduleCommand;
import io.restante.ctl.operation.SeekCommand;
import io.restante.ctl.operation.UpgradeCommand;
import io.restante.ctl.operation.WebhookCommand;
import io.restante.ctl.schema.SchemaCommand;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Root;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the command line, and runs its command. */
public final class Commands {
  private static final List<Class<?>> ALL =
      List.of(
          StatusCommand.class,
          ListCommand.class,
          ShowCommand.class,
          CreateCommand.class,
          SetCommand.class,
          DeleteCommand.class,
          PauseCommand.class,
          PauseCommand.Resume.class,
          SendCommand.class,
          ReceiveCommand.class,
          TailCommand.class,
          MessageCommand.class,
          DeadLettersCommand.class,
          PurgeCommand.class,
          SeekCommand.class,
          ReplayCommand.class,
          PushCommand.class,
          WebhookCommand.class,
          ScheduleCommand.class,
          SagaCommand.class,
          MailboxCommand.class,
          DeviceCommand.class,
          InboxCommand.class,
          OutboxCommand.class,
          TokenCommand.class,
          GrantCommand.class,
          IssuerCommand.class,
          AuditCommand.class,
          ExportCommand.class,
          DiffCommand.class,
          ApplyCommand.class,
          CheckCommand.class,
          KeysCommand.class,
          RestoredCommand.class,
          UpgradeCommand.class,
          CommitCommand.class,
          FromArtemisCommand.class,
          ArtemisCommand.class,
          SchemaCommand.class,
          DecisionTableCommand.class,
          PreflightCommand.class,
          ContextCommand.class,
          VersionCommand.class,
          CompletionCommand.class);

  private static final CommandLine.Help.Ansi PLAIN = CommandLine.Help.Ansi.OFF;

  private Commands() {}

  /**
   * Runs the command of the arguments.
   *
   * @throws Failure if the command cannot do its work
   */
  public static ExitCode run(Terminal terminal, String... arguments) {
    Root root = new Root();
    ParseResult parsed;
    StringWriter help = new StringWriter();
    try {
      CommandLine parser = parser(root, commandsFor(arguments), help);
      parsed = parser.parseArgs(helpAsOption(parser.getCommandSpec(), arguments));
      if (CommandLine.executeHelpRequest(parsed) != null) {
        help.toString().lines().forEach(terminal::print);
        return ExitCode.OK;
      }
    } catch (ParameterException wrong) {
      throw explain(wrong);
    }
    List<CommandLine> path = parsed.asCommandLineList();
    CommandLine last = path.get(path.size() - 1);
    if (!(last.getCommand() instanceof Action action)) {
      throw new Failure(ExitCode.INVALID, last.getUsageMessage(PLAIN).lines().toList());
    }
    try (Session session = new Session(terminal, root)) {
      return session.run(action);
    }
  }

  /** Turns {@code help send} into {@code send --help}, also after the options of all commands. */
  private static String[] helpAsOption(CommandSpec root, String[] arguments) {
    int command = 0;
    while (command < arguments.length && arguments[command].startsWith("-")) {
      var option = root.optionsMap().get(arguments[command]);
      command += 1 + (option == null ? 0 : option.arity().min());
    }
    List<String> all = new ArrayList<>(List.of(arguments));
    if (command < all.size() && all.get(command).equals("help")) {
      all.remove(command);
      all.add("--help");
    }
    return all.toArray(String[]::new);
  }

  /**
   * Returns only the command that the arguments begin with, because the parser needs time for each
   * command. The general help, suggestions and the script for completion need all of them.
   */
  private static List<Class<?>> commandsFor(String[] arguments) {
    for (Class<?> command : ALL) {
      if (arguments.length > 0
          && command != CompletionCommand.class
          && command.getAnnotation(Command.class).name().equals(arguments[0])) {
        return List.of(command);
      }
    }
    return ALL;
  }

  private static CommandLine parser(Root root, List<Class<?>> commands, StringWriter help) {
    CommandLine parser = new CommandLine(root);
    commands.forEach(parser::addSubcommand);
    layOut(parser);
    Map<String, String> exitCodes = new LinkedHashMap<>();
    Stream.of(ExitCode.values()).forEach(c -> exitCodes.put(" " + c.number(), c.meaning()));
    parser.getCommandSpec().version("restantectl " + VersionCommand.ownVersion());
    parser.getCommandSpec().usageMessage().exitCodeList(exitCodes);
    return parser
        // A name or a body may begin with @.
        .setExpandAtFiles(false)
        .setUsageHelpWidth(100)
        .setUsageHelpLongOptionsMaxWidth(28)
        .setColorScheme(CommandLine.Help.defaultColorScheme(PLAIN))
        .setOut(new PrintWriter(help));
  }

  private static void layOut(CommandLine command) {
    var usage = command.getCommandSpec().usageMessage().abbreviateSynopsis(true).sortOptions(false);
    if (usage.footer().length > 0) {
      usage.footerHeading("%nExamples:%n");
    }
    command.getSubcommands().values().forEach(Commands::layOut);
  }

  private static Failure explain(ParameterException wrong) {
    CommandSpec command = wrong.getCommandLine().getCommandSpec();
    String message = wrong.getMessage().replaceAll("rst_[\\w-]+", "rst_…");
    if (wrong instanceof UnmatchedArgumentException unmatched) {
      String first = unmatched.getUnmatched().get(0).replaceFirst("(?s)=.*", "");
      if (first.equals("--token")) {
        message = "Other users can see arguments. Set RESTANTE_TOKEN, or use --token-file.";
      } else if (unmatched.isUnknownOption()) {
        List<String> options = command.options().stream().map(o -> o.longestName()).toList();
        message = "There is no option " + first + ". " + Texts.suggestion(first, options);
      } else if (command.subcommands().isEmpty()) {
        message = "There are too many arguments. If one of them has spaces, put it in quotes.";
      } else {
        message =
            "There is no command %s. %s"
                .formatted(first, Texts.suggestion(first, command.subcommands().keySet()));
      }
    }
    return new Failure(
        ExitCode.INVALID, List.of(message, "See: " + command.qualifiedName() + " --help"));
  }
}
