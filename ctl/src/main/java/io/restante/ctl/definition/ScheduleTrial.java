package io.restante.ctl.definition;

import io.restante.client.error.RequestRejectedException;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Terminal;
import io.restante.error.ErrorCode;
import io.restante.identifier.Identifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Lets the server check the schedules of a plan, because only it knows cron and the time zones. */
final class ScheduleTrial {
  private ScheduleTrial() {}

  static void run(Plan plan, Api api, Terminal terminal) {
    FileErrors errors = new FileErrors(plan.file().source());
    Set<Address> changed = plan.changes().stream().map(Change::address).collect(Collectors.toSet());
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
    errors.throwIfAny();
  }

  /** Returns the error of a schedule, unless the other changes of the plan may remove it. */
  private static Optional<String> check(Change change, Set<Address> changed, Api api) {
    boolean newDomain = changed.contains(change.address().parent());
    // The server checks the plan before the target, so any domain can check that of a new one.
    Address address =
        newDomain
            ? Address.of(Kind.SCHEDULE, Identifiers.MAIN_DOMAIN, UUID.randomUUID().toString())
            : change.address();
    try {
      api.call(address.put(Requests.body(change)).query("dryRun", true).withoutKey());
      return Optional.empty();
    } catch (RequestRejectedException refused) {
      List<Address> targets = new ArrayList<>(change.wanted().targets());
      Optional.ofNullable(change.present()).ifPresent(present -> targets.addAll(present.targets()));
      boolean mayPassLater =
          (newDomain || targets.stream().anyMatch(changed::contains))
              && !refused.detail().matches("(cron|every|at|timeZone|from|until)\\b.*");
      return refused.code() == ErrorCode.VALIDATION_FAILED && !mayPassLater
          ? Optional.of(refused.detail())
          : Optional.empty();
    }
  }
}
