package io.restante.queue.selection;

import io.restante.access.Caller;
import io.restante.engine.selector.Selector;
import io.restante.error.ValidationFailedException;
import io.restante.platform.keys.KeyRing;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Converts a {@link SelectorSearchState} to and from the cursor that a REST client keeps between
 * receives. Each cursor is encrypted for its caller.
 */
@ApplicationScoped
class SelectorCursorCodec {
  @Inject private KeyRing keys;

  /**
   * Returns the search state of a request with a selector.
   *
   * @throws ValidationFailedException if the selector is malformed, or the cursor belongs to
   *     another
   */
  SelectorSearchState read(Caller caller, QueueAddress queue, ReceiveRequest request) {
    Selector selector = Selector.parse(request.selector()).orElseThrow();
    if (request.cursor() == null) {
      return new SelectorSearchState(selector);
    }
    return keys.decryptText(request.cursor(), purpose(caller, queue, selector))
        .map(bytes -> new SelectorSearchState(selector, bytes))
        .orElseThrow(
            () ->
                new ValidationFailedException(
                    "cursor",
                    "must be from your last receive with this queue and selector. Leave it out to search again"));
  }

  String write(Caller caller, QueueAddress queue, SelectorSearchState selection) {
    return keys.encryptToText(selection.bytes(), purpose(caller, queue, selection.selector()));
  }

  private static String purpose(Caller caller, QueueAddress queue, Selector selector) {
    return KeyRing.purpose(
        "selection ", caller.principalId(), queue.domain(), queue.queue(), selector.text());
  }
}
