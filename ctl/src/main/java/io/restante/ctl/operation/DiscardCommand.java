package io.restante.ctl.operation;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Texts;
import io.restante.error.ErrorCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "discard",
    aliases = "cancel",
    description =
        "Finish dead letters without a delivery. Select them with --id, --reason or --all.",
    footer = {
      "  restantectl dead-letters discard orders --id order-17 --yes",
      "  restantectl dead-letters discard topics/prices/groups/billing --reason BAD_PRICE --dry-run"
    })
final class DiscardCommand implements Action {
  @Mixin DeadLetterChoice choice;

  @Option(names = "--yes", description = "Confirm that they are never delivered.")
  boolean yes;

  private long cancelled;

  @Override
  public ExitCode run(Session session) {
    Address address = choice.address(session);
    Session.requireYes(yes || choice.dryRun, "Discarded dead letters are never delivered.");
    long discarded =
        address.kind() == Kind.GROUP
            ? choice.change(address, session, Integer.MAX_VALUE, "discard", "discarded")
            : cancelAll(address, session);
    session.result(
        JsonObject.of("discarded", discarded),
        "%s %s of %s."
            .formatted(
                choice.dryRun ? "Would discard" : "Discarded",
                Texts.count(discarded, "dead letter"),
                address));
    return ExitCode.OK;
  }

  /** A message that has changed since the list was read is no longer the selected dead letter. */
  private long cancelAll(Address queue, Session session) {
    Api api = session.api();
    List<JsonObject> selected =
        choice.id == null
            ? api.pages(() -> DeadLetterChoice.listOf(queue), "deadLetters").stream()
                .filter(choice::hasReason)
                .toList()
            : List.of(choice.one(queue, api));
    if (choice.dryRun) {
      return selected.size();
    }
    api.concurrently(
        selected,
        dead -> cancel(queue, dead, api),
        (_, isCancelled) -> {
          cancelled += isCancelled ? 1 : 0;
          session.terminal().progress("Discarded " + cancelled + " of " + selected.size() + ".");
        });
    return cancelled;
  }

  private boolean cancel(Address queue, JsonObject dead, Api api) {
    try {
      api.call(
          queue
              .post("/messages/{}/cancel", dead.text("messageId"))
              .body(MessageCommand.version(dead)));
      return true;
    } catch (RequestRejectedException refused) {
      if (refused.code() != ErrorCode.REVISION_CONFLICT || choice.id != null) {
        throw refused;
      }
      return false;
    }
  }
}
