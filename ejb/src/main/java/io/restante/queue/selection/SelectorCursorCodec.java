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
 * The cursors in which clients of REST keep a {@link SelectorSearchState}. Each is encrypted for
 * its caller.
 */
@ApplicationScoped
class SelectorCursorCodec {
  @Inject private KeyRing keys;

  /**
   * Returns the selection of a request with a selector.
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
