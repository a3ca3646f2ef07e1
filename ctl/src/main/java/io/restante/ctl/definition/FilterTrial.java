package io.restante.ctl.definition;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Json;
import io.restante.error.ErrorCode;
import java.util.Map;
import java.util.Optional;

/** Lets the server check the filters of a plan, because only it can read a selector. */
final class FilterTrial {
  private FilterTrial() {}

  static void run(Plan plan, Api api, FileErrors errors) {
    api.concurrently(
        plan.changes().stream()
            .filter(change -> change.address().kind() == Kind.GROUP && change.touches("filter"))
            .toList(),
        change -> check(change, api),
        (change, error) -> error.ifPresent(detail -> errors.add(change.wanted(), detail)));
  }

  /** Ignores other refusals, because the plan may still create the domain or the grant. */
  private static Optional<String> check(Change change, Api api) {
    JsonObject body =
        Json.object(
            Map.of("filter", change.wanted().settings().get("filter"), "checkFilter", true));
    try {
      api.call(change.address().put(body).withoutKey());
      return Optional.empty();
    } catch (RequestRejectedException refused) {
      return Optional.of(refused.detail())
          .filter(_ -> refused.code() == ErrorCode.VALIDATION_FAILED);
    }
  }
}
