package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Texts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "mailbox",
    description = "Discard envelopes, set damaged ones aside, and remove old data of mailboxes.",
    subcommands = {
      MailboxDiscardCommand.class,
      MailboxCommand.Quarantine.class,
      MailboxCommand.Release.class,
      MailboxCommand.Drop.class,
      MailboxCommand.Shorten.class,
      MailboxCommand.Prune.class
    },
    footer = {
      "  restantectl list senders bob",
      "  restantectl mailbox discard bob --sender newsletter",
      "  restantectl set mailbox bob maxPendingCountPerSender=10",
      "  restantectl list envelopes bob",
      "  restantectl show envelope bob job-4711 --sender dispatch",
      "  restantectl mailbox quarantine bob 17",
      "  restantectl list quarantine bob"
    })
public final class MailboxCommand {
  @Command(
      name = "quarantine",
      description = "Set an envelope aside that cannot be decrypted.",
      footer = "  restantectl mailbox quarantine bob 17")
  static final class Quarantine implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Parameters(index = "1", paramLabel = "SEQUENCE", description = "The sequence of the envelope.")
    long sequence;

    @Override
    public ExitCode run(Session session) {
      return session.done(
          session.address(name, Kind.MAILBOX).post("/envelopes/{}/quarantine", sequence),
          "The envelope " + sequence + " is in the quarantine.");
    }
  }

  @Command(
      name = "release",
      description = "Return an envelope from the quarantine, if it can be decrypted again.",
      footer = "  restantectl mailbox release bob 17")
  static final class Release implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Parameters(index = "1", paramLabel = "SEQUENCE", description = "The sequence of the envelope.")
    long sequence;

    @Override
    public ExitCode run(Session session) {
      return session.done(
          session.address(name, Kind.MAILBOX).post("/quarantine/{}/release", sequence),
          "Released the envelope " + sequence + ".");
    }
  }

  @Command(
      name = "drop",
      description = "Delete an envelope in the quarantine.",
      footer = "  restantectl mailbox drop bob 17 --yes")
  static final class Drop implements Action {
    @Parameters(index = "0", paramLabel = "MAILBOX", description = "The mailbox.")
    String name;

    @Parameters(index = "1", paramLabel = "SEQUENCE", description = "The sequence of the envelope.")
    long sequence;

    @Mixin Confirmation confirmation;

    @Override
    public ExitCode run(Session session) {
      Address mailbox = session.address(name, Kind.MAILBOX);
      String effect = "The deletion of the envelope cannot be undone.";
      SeenResource seen =
          confirmation.look(effect, () -> SeenResource.ifVisible(session.api(), mailbox.get("")));
      confirmation.require(effect, seen.etag());
      return session.done(
          seen.guard(mailbox.delete("/quarantine/{}", sequence)),
          "Deleted the envelope " + sequence + ".");
    }
  }

  @Command(
      name = "shorten",
      description = "Shorten the life of stored envelopes. Without --yes, it only counts them.",
      footer = "  restantectl mailbox shorten 'bob*' 2d --yes")
  static final class Shorten implements Action {
    @Parameters(
        index = "0",
        paramLabel = "PATTERN",
        description = "A name, or its beginning and *.")
    String pattern;

    @Parameters(
        index = "1",
        paramLabel = "LIFE",
        converter = TimeArguments.Seconds.class,
        description = "Counted from when each envelope was accepted.")
    int seconds;

    @Mixin Confirmation confirmation;

    @Override
    public ExitCode run(Session session) {
      JsonObject wanted =
          JsonObject.of("domain", session.domain())
              .with("mailboxPattern", pattern)
              .with("ttlSeconds", seconds);
      JsonObject change = session.api().call(Request.post("/admin/retention-changes").body(wanted));
      String effect =
          "This deletes %s at once, and lets %s expire earlier."
              .formatted(
                  Texts.count(change.object("remove").number("count"), "envelope"),
                  change.object("shorten").number("count"));
      confirmation.require(effect, change.json("remove") + change.json("shorten"));
      JsonObject token = JsonObject.of("confirmationToken", change.text("confirmationToken"));
      return session.done(
          Request.post("/admin/retention-changes/{}/apply", change.text("id")).body(token),
          "The change runs on the server. " + effect);
    }
  }

  @Command(
      name = "prune",
      description = "Delete the tombstones of finalized envelopes, in all domains.",
      footer = "  restantectl mailbox prune --older-than 30d --yes")
  static final class Prune implements Action {
    @Option(
        names = "--older-than",
        required = true,
        paramLabel = "LENGTH",
        converter = TimeArguments.Seconds.class,
        description = "Such as 30d.")
    int seconds;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(yes, "If a sender repeats such an envelope, it is accepted as new.");
      JsonObject answer =
          session
              .api()
              .call(Request.post("/admin/prune").body(JsonObject.of("maxAgeSeconds", seconds)));
      session.result(answer, "Deleted " + Texts.count(answer.number("pruned"), "tombstone") + ".");
      return ExitCode.OK;
    }
  }
}
