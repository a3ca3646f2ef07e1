package io.restante.ctl.operation;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Texts;
import io.restante.error.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
  /** The most members of an atomic command. */
  private static final int BATCH_SIZE = 100;

  /** The fields that tell a dead letter from each later one. */
  private static final List<String> IDENTITY =
      List.of("messageId", "stateVersion", "enqueuedAt", "position", "firstSeen", "lastSeen");

  @Mixin DeadLetterChoice choice;

  @Mixin Confirmation confirmation;

  @Override
  public ExitCode run(Session session) {
    Address address = choice.address(session);
    String effect = "Discarded dead letters are never delivered.";
    Supplier<List<JsonObject>> read = () -> select(address, session.api());
    List<JsonObject> selected = choice.dryRun ? read.get() : confirmation.look(effect, read);
    long discarded = selected.size();
    if (!choice.dryRun) {
      confirmation.require(
          "This discards %s of %s. %s"
              .formatted(Texts.count(discarded, "dead letter"), address, effect),
          selected.stream()
              .map(dead -> IDENTITY.stream().filter(dead::has).map(dead::json).toList())
              .toList());
      discarded =
          address.kind() == Kind.GROUP
              ? choice.change(address, session, selected, "discard", "discarded")
              : cancelAll(address, selected, session);
    }
    session.result(
        JsonObject.of("discarded", discarded),
        "%s %s of %s."
            .formatted(
                choice.dryRun ? "Would discard" : "Discarded",
                Texts.count(discarded, "dead letter"),
                address));
    return ExitCode.OK;
  }

  private List<JsonObject> select(Address source, Api api) {
    if (source.kind() == Kind.GROUP) {
      return choice.ofGroup(source, api, Integer.MAX_VALUE);
    }
    return choice.id != null
        ? List.of(choice.one(source, api))
        : api.pages(() -> DeadLetterChoice.listOf(source), "deadLetters").stream()
            .filter(choice::hasReason)
            .toList();
  }

  private long cancelAll(Address queue, List<JsonObject> selected, Session session) {
    Api api = session.api();
    if (choice.id != null) {
      api.call(
          queue
              .post("/messages/{}/cancel", choice.id)
              .body(MessageCommand.version(selected.getFirst())));
      return 1;
    }
    List<JsonObject> changes =
        selected.stream()
            .map(
                dead ->
                    MessageCommand.version(dead)
                        .with("queue", queue.name())
                        .with("messageId", dead.text("messageId"))
                        .with("action", "CANCEL"))
            .toList();
    long cancelled = 0;
    for (List<JsonObject> batch :
        changes.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
      cancelled += cancel(queue, batch, api);
      session.terminal().progress("Discarded " + cancelled + " of " + changes.size() + ".");
    }
    return cancelled;
  }

  /**
   * Cancels messages in one transaction, and returns their number. A message that has changed since
   * the list was read is no longer the selected dead letter, so the command is repeated without it.
   */
  private static int cancel(Address queue, List<JsonObject> changes, Api api) {
    try {
      api.call(
          Request.post("/domains/{}/commands", queue.domain())
              .body(JsonObject.of("messageChanges", changes)));
      return changes.size();
    } catch (RequestRejectedException refused) {
      if (refused.code() != ErrorCode.REVISION_CONFLICT) {
        throw refused;
      }
      Set<String> changed =
          refused.problem().objects("members").stream()
              .filter(member -> member.text("code").equals(ErrorCode.REVISION_CONFLICT.name()))
              .map(member -> member.text("member"))
              .collect(Collectors.toSet());
      List<JsonObject> unchanged =
          IntStream.range(0, changes.size())
              .filter(i -> !changed.contains("messageChanges[" + i + "]"))
              .mapToObj(changes::get)
              .toList();
      if (unchanged.size() == changes.size()) {
        throw refused;
      }
      return unchanged.isEmpty() ? 0 : cancel(queue, unchanged, api);
    }
  }
}
