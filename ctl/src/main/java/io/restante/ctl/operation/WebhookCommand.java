package io.restante.ctl.operation;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.util.List;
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
  /** A command for the webhook of a mailbox, or for that of the domain. */
  abstract static class OfOwner implements Action {
    @Option(
        names = "--all-mailboxes",
        description = "The webhook of the domain. It serves each mailbox that has none.")
    boolean ofDomain;

    Address owner(Session session, String mailbox) {
      if (ofDomain == (mailbox != null)) {
        throw Failure.invalid("Give either a mailbox or --all-mailboxes.");
      }
      return ofDomain
          ? Address.of(Kind.DOMAIN, session.domain())
          : session.address(mailbox, Kind.MAILBOX);
    }
  }

  @Command(
      name = "set",
      description =
          "Create or replace a webhook. Prints a new secret, which cannot be shown again.",
      footer = {
        "  restantectl webhook set bob https://bob.example.org/mail",
        "  restantectl webhook set --all-mailboxes https://push.example.org/wake --delay 5s"
      })
  static final class Register extends OfOwner {
    @Parameters(
        arity = "1..2",
        paramLabel = "[MAILBOX] URL",
        hideParamSyntax = true,
        description = "The mailbox, and the endpoint.")
    List<String> arguments;

    @Option(
        names = "--delay",
        paramLabel = "LENGTH",
        converter = TimeArguments.Seconds.class,
        description = "Call only if an envelope is still pending after this time. Default: 0.")
    Integer delaySeconds;

    @Option(
        names = "--wake-when-nearly-full",
        negatable = true,
        description =
            "Also call for an envelope that does not wake, if it nearly fills a quota. Default: on.")
    Boolean wakeWhenNearlyFull;

    @Override
    public ExitCode run(Session session) {
      if (arguments.size() != (ofDomain ? 1 : 2)) {
        throw Failure.invalid("Give either a mailbox or --all-mailboxes, and then the URL.");
      }
      Address owner = owner(session, ofDomain ? null : arguments.get(0));
      JsonObject body =
          JsonObject.of("url", arguments.get(arguments.size() - 1))
              .with("delaySeconds", delaySeconds)
              .with("wakeWhenNearlyFull", wakeWhenNearlyFull);
      SeenResource seen = SeenResource.read(session.api(), owner.get("/webhook"));
      JsonObject webhook = session.api().call(seen.guard(owner.put("/webhook", body)));
      session.terminal().note("Set the webhook of the " + owner + ".");
      session.result(webhook, webhook.text("secret"));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "show",
      description = "Show a webhook, and why it fails.",
      footer = "  restantectl webhook show bob")
  static final class Show extends OfOwner {
    @Parameters(arity = "0..1", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Override
    public ExitCode run(Session session) {
      return session.show(session.api().call(owner(session, name).get("/webhook")));
    }
  }

  @Command(
      name = "delete",
      description = "Delete a webhook with its secret.",
      footer = "  restantectl webhook delete bob --yes")
  static final class Delete extends OfOwner {
    @Parameters(arity = "0..1", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Address owner = owner(session, name);
      Session.requireYes(yes, "The secret of a deleted webhook cannot be used again.");
      SeenResource seen = SeenResource.read(session.api(), owner.get("/webhook"));
      return session.done(
          seen.guard(owner.delete("/webhook")), "Deleted the webhook of the " + owner + ".");
    }
  }
}
