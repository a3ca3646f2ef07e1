package io.restante.inbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.inbox.InboxRecord;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes the messages of exceptions from records, unless the caller may read the payloads that
 * they can quote. An unknown or deleted source may have had protected parts, so then the caller
 * needs {@code protected:read} on the scope.
 */
@ApplicationScoped
class FailureRedactor {
  @Inject private InboxFailureStore failures;
  @Inject private FailureSources sources;
  @Inject private AccessControl access;

  List<InboxRecord> redact(Caller caller, List<InboxRecord> records) {
    Map<MessageKey, FailureText> stored = failures.find(records);
    Map<String, Optional<Boolean>> bySource = new HashMap<>();
    List<InboxRecord> shown = new ArrayList<>();
    for (InboxRecord each : records) {
      // A failure since the read of the record may have another source, so the texts must match.
      boolean mayRead =
          Optional.ofNullable(stored.get(MessageKey.of(each)))
              .filter(failure -> failure.text().equals(each.lastError()))
              .map(FailureText::source)
              .flatMap(source -> bySource.computeIfAbsent(source, s -> sources.mayRead(caller, s)))
              .orElseGet(() -> access.allows(caller, Capability.PROTECTED_READ, each.scope()));
      shown.add(
          mayRead || each.lastError() == null
              ? each
              : InboxFailureStore.withError(each, ErrorText.classesOf(each.lastError())));
    }
    return shown;
  }
}
