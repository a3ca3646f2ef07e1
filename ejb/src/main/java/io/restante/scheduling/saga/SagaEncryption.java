package io.restante.scheduling.saga;

import io.restante.access.Caller;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import io.restante.scheduling.due.SendItemFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * The encryption of the parts of sagas. A part is encrypted for its saga, its role in it, and its
 * principal.
 */
@ApplicationScoped
class SagaEncryption implements EncryptedTable {
  private static final String DATA = "data";
  private static final String DEADLINE = "deadline";
  private static final String STEP = "step ";

  @Inject private KeyRing keys;
  @Inject private SagaStore store;

  SagaPart.Draft data(long sagaId, Caller caller, byte[] content) {
    return draft(scope(sagaId, DATA), null, caller, content);
  }

  SagaPart.Draft deadline(long sagaId, Caller caller, byte[] content) {
    return draft(scope(sagaId, DEADLINE), null, caller, content);
  }

  SagaPart.Draft step(long sagaId, String step, Caller caller, byte[] content) {
    return draft(scope(sagaId, STEP + step), step, caller, content);
  }

  private SagaPart.Draft draft(String scope, String step, Caller caller, byte[] content) {
    return new SagaPart.Draft(
        step,
        caller,
        content.length,
        keys.shortDigest(scope, content),
        () -> keys.shortDigest(scope, SendItemFormat.beforeSubqueues(content)),
        EncryptedBody.encrypt(keys, content, scope + caller.principalId()));
  }

  /** Returns the content of a part, or throws STORAGE_DAMAGED. */
  byte[] decrypt(SagaPart part) {
    return part.content()
        .decrypt(keys, purpose(part))
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.STORAGE_DAMAGED,
                    "The saga's %s cannot be decrypted. You can still change or complete the saga."
                        .formatted(role(part))));
  }

  @Override
  public String name() {
    return "saga_part";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("saga_id", "number");
  }

  @Override
  public int encryptAgain(RowKey row) {
    int number = (int) row.sequence();
    return store.find(row.id(), number, number).stream()
        .flatMap(saga -> saga.parts().stream())
        .filter(part -> part.content() != null)
        .mapToInt(
            part ->
                part.content()
                    .encryptAgain(
                        keys, purpose(part), content -> store.replaceContent(part.key(), content)))
        .sum();
  }

  private static String purpose(SagaPart part) {
    return scope(part.key().sagaId(), role(part)) + part.runsAs().principalId();
  }

  private static String role(SagaPart part) {
    return switch (part.key().number()) {
      case SagaPart.DATA -> DATA;
      case SagaPart.DEADLINE -> DEADLINE;
      default -> STEP + part.step();
    };
  }

  private static String scope(long sagaId, String role) {
    return "saga " + sagaId + " " + role + " ";
  }
}
