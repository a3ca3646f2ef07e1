package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "issuer",
    description = "Confirm a change of the identity provider.",
    subcommands = {IssuerCommand.Accept.class},
    footer = "  restantectl issuer accept https://id.example --subjects keep --yes")
public final class IssuerCommand {
  /** The names are those of the command line. */
  enum Subjects {
    keep,
    clear
  }

  @Command(
      name = "accept",
      description = "Accept the tokens of this issuer instead of the earlier one.",
      footer = "  restantectl issuer accept https://id.example --subjects clear --yes")
  static final class Accept implements Action {
    @Parameters(paramLabel = "ISSUER", description = "The value of restante.jwt.issuer.")
    String issuer;

    @Option(
        names = "--subjects",
        required = true,
        paramLabel = "keep|clear",
        description = "Keep them only if each sub still means the same caller.")
    Subjects subjects;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(
          yes,
          subjects == Subjects.keep
              ? "Each sub of this issuer gets the access of the principal with this subject."
              : "This removes the subjects of all principals.");
      JsonObject body =
          JsonObject.of("issuer", issuer)
              .with("subjects", subjects.name().toUpperCase(Locale.ROOT));
      return session.done(Request.put("/admin/issuer").body(body), "The issuer is accepted.");
    }
  }
}
