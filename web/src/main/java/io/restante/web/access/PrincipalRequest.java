package io.restante.web.access;

import io.restante.access.service.PrincipalKind;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.web.idempotency.OwnedRequest;
import java.util.List;

/**
 * A principal to create.
 *
 * @param subject the subject by which tokens of the identity provider name the principal, or null
 */
public record PrincipalRequest(String name, PrincipalKind kind, String subject)
    implements OwnedRequest {
  @Override
  public List<AnswerOwner> ownersIn(String domain) {
    return List.of(AnswerOwner.principalNamed(name));
  }
}
