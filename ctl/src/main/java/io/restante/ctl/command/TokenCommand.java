package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "token",
    description = "Issue and revoke tokens.",
    subcommands = {TokenCommand.Issue.class, TokenCommand.Revoke.class},
    footer = {"  restantectl token issue shop > shop.token", "  restantectl list tokens shop"})
final class TokenCommand {
  @Command(
      name = "issue",
      description = "Issue a token, and print it. It cannot be shown again.",
      footer = {
        "  (umask 077; restantectl token issue shop --label checkout > shop.token)",
        "  restantectl token issue shop --expires-at 2028-01-01T00:00:00Z --json"
      })
  static final class Issue implements Action {
    @Parameters(paramLabel = "PRINCIPAL", description = "Its name or id.")
    String principal;

    @Option(names = "--label", paramLabel = "TEXT", description = "A label for administrators.")
    String label;

    @Option(
        names = "--expires-at",
        paramLabel = "TIME",
        description = "The end of its life, or a length such as 90d.")
    String expiresAt;

    @Override
    public ExitCode run(Session session) {
      JsonObject body =
          JsonObject.of("label", label)
              .with("expiresAt", TimeArguments.future("--expires-at", expiresAt));
      String id = session.api().principalId(principal);
      JsonObject issued = session.api().call(Request.post("/principals/{}/tokens", id).body(body));
      session
          .terminal()
          .note("Issued the token %s for %s.".formatted(issued.text("tokenId"), principal));
      session.result(issued, issued.text("token"));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "revoke",
      description = "Revoke a token for good.",
      footer = {"  restantectl list tokens shop", "  restantectl token revoke shop TOKEN_ID --yes"})
  static final class Revoke implements Action {
    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = "Its name or id.")
    String principal;

    @Parameters(index = "1", paramLabel = "TOKEN_ID", description = "The id, and not the token.")
    String tokenId;

    @Option(names = "--yes", description = "Confirm the revocation.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      // A token in a URL would reach the logs of proxies.
      if (!tokenId.matches("[0-9a-fA-F-]+")) {
        throw Failure.invalid(
            "Give the id of the token. See: restantectl list tokens " + principal);
      }
      Session.requireYes(yes, "A revoked token cannot be used again.");
      Api api = session.api();
      api.call(Request.delete("/principals/{}/tokens/{}", api.principalId(principal), tokenId));
      session.result(
          JsonObject.of("tokenId", tokenId).with("revoked", true),
          "Revoked the token " + tokenId + ".");
      return ExitCode.OK;
    }
  }
}
