package io.restante.web.push;

import io.restante.delivery.push.PushAdministration;
import io.restante.delivery.push.PushRequest;
import io.restante.delivery.push.PushState;
import io.restante.engine.resource.UpsertResult;
import io.restante.identifier.Address;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.Call;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;

/** The writes that the pushes of queues and groups share. */
@ApplicationScoped
class PushWrites {
  static final String REPLACES =
      "Replaces all settings, and ends the back-off. The push runs as the caller. Only the response that creates a secret shows it.";

  @Inject private PushAdministration pushes;
  @Inject private Writes writes;

  Response put(Call call, Address source, PushRequest request, Precondition precondition) {
    return writes.runSecretAfter(
        call.facts().with(precondition),
        request,
        (access, caller) -> pushes.requireSetter(caller, source),
        () -> pushes.requireAllowed(request),
        () -> {
          UpsertResult<PushState> change = pushes.put(call.caller(), source, request, precondition);
          return Responses.json(change.created() ? 201 : 200, change.state());
        });
  }

  Response delete(Call call, Address source, Precondition precondition) {
    return writes.run(
        call.facts().with(precondition),
        (access, caller) -> pushes.requireManager(caller, source),
        () -> pushes.delete(call.caller(), source, precondition));
  }
}
