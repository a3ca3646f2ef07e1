package io.restante.protocol.resource;

import io.restante.engine.selector.Selector;
import io.restante.identifier.Address;
import io.restante.topic.GroupAddress;

/**
 * What a receiver asks of its source.
 *
 * @param selector null for all messages
 * @param browses whether the receiver only reads the messages of a queue
 * @param showsTokens whether each message carries its delivery token
 * @param complete whether the receiver must get no message without its protected parts. It has no
 *     effect on a browser, which takes nothing
 */
public record FeedRequest(
    Address source, Selector selector, boolean browses, boolean showsTokens, boolean complete) {

  /** Returns the request for the group of a subscription, which has the selector itself. */
  public FeedRequest ofGroup(GroupAddress group) {
    return new FeedRequest(group, null, false, showsTokens, complete);
  }

  /** Returns the selector as text, or null. */
  public String selectorText() {
    return selector == null ? null : selector.text();
  }
}
