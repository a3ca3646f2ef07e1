package io.restante.ctl.definition;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Terminal;
import io.restante.error.ErrorCode;
import io.restante.identifier.Identifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Lets the server check the schedules of a plan, because only it knows cron and the time zones. */
final class ScheduleTrial {
  private ScheduleTrial() {}

  static void run(Plan plan, Api api, Terminal terminal, FileErrors errors) {
    Map<Address, Change> changed =
        plan.changes().stream().collect(Collectors.toMap(Change::address, change -> change));
    List<Change> schedules =
        plan.changes().stream()
            .filter(change -> change.address().kind() == Kind.SCHEDULE && change.wanted() != null)
            .filter(change -> !Validation.lacksItem(change.wanted(), change.present()))
            .toList();
    api.concurrently(
        schedules,
        change -> check(change, changed, api),
        (change, error) -> {
          terminal.progress("Checking " + change.address() + ".");
          error.ifPresent(detail -> errors.add(change.wanted(), detail));
        });
  }

  /**
   * Returns the error of a schedule, unless the plan changes a target whose settings may cause it.
   * The server checks the target last, so each error with a target that is still missing is final.
   */
  private static Optional<String> check(Change change, Map<Address, Change> changed, Api api) {
    try {
      api.call(request(change, changed).query("dryRun", true).withoutKey());
      return Optional.empty();
    } catch (RequestRejectedException refused) {
      List<Address> targets = new ArrayList<>(change.wanted().targets());
      Optional.ofNullable(change.present()).ifPresent(present -> targets.addAll(present.targets()));
      boolean mayPassLater =
          targets.stream()
                  .map(changed::get)
                  .anyMatch(each -> each != null && each.present() != null)
              && !refused.detail().matches("(cron|every|at|timeZone|from|until|overlap)\\b.*");
      return refused.code() == ErrorCode.VALIDATION_FAILED && !mayPassLater
          ? Optional.of(refused.detail())
          : Optional.empty();
    }
  }

  /** A schedule of a new domain is tried in the main one, with names that do not exist there. */
  private static Request request(Change change, Map<Address, Change> changed) {
    JsonObject body = Requests.body(change);
    if (!changed.containsKey(change.address().parent())) {
      return change.address().put(body);
    }
    String unused = UUID.randomUUID().toString();
    String target = change.wanted().targets().getFirst().kind().word();
    return Address.of(Kind.SCHEDULE, Identifiers.MAIN_DOMAIN, unused)
        .put(body.with("send", body.object("send").with(target, unused)));
  }
}
