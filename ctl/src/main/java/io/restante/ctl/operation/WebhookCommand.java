package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "webhook",
    description = "Let a mailbox call a URL when an envelope arrives.",
    subcommands = {
      WebhookCommand.Register.class,
      WebhookCommand.Show.class,
      WebhookCommand.Delete.class
    },
    footer = {
      "  restantectl webhook set bob https://bob.example.org/mail",
      "  restantectl webhook show bob"
    })
public final class WebhookCommand {
  @Command(
      name = "set",
      description =
          "Create or replace a webhook. Prints a new secret, which cannot be shown again.",
      footer = "  restantectl webhook set bob https://bob.example.org/mail")
  static final class Register implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Parameters(index = "1", paramLabel = "URL", description = "The endpoint.")
    String endpoint;

    @Override
    public ExitCode run(Session session) {
      Address mailbox = session.address(name, Kind.MAILBOX);
      JsonObject webhook =
          session.api().call(mailbox.put("/webhook", JsonObject.of("url", endpoint)));
      session.terminal().note("Set the webhook of the " + mailbox + ".");
      session.result(webhook, webhook.text("secret"));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "show",
      description = "Show a webhook, and why it fails.",
      footer = "  restantectl webhook show bob")
  static final class Show implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Override
    public ExitCode run(Session session) {
      return session.show(session.api().call(session.address(name, Kind.MAILBOX).get("/webhook")));
    }
  }

  @Command(
      name = "delete",
      description = "Delete a webhook with its secret.",
      footer = "  restantectl webhook delete bob --yes")
  static final class Delete implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Address mailbox = session.address(name, Kind.MAILBOX);
      Session.requireYes(yes, "The secret of a deleted webhook cannot be used again.");
      return session.done(
          mailbox.delete("/webhook"), "Deleted the webhook of the " + mailbox + ".");
    }
  }
}
