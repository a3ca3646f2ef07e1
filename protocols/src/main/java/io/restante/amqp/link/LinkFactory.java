package io.restante.amqp.link;

import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.selector.Selector;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.FeedRequest;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.SendTargets;
import io.restante.protocol.resource.SourceName;
import io.restante.queue.QueueAddress;
import io.restante.topic.TopicAddress;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.messaging.Target;
import org.apache.qpid.proton.amqp.messaging.Terminus;
import org.apache.qpid.proton.amqp.transaction.Coordinator;
import org.apache.qpid.proton.amqp.transaction.TxnCapability;
import org.apache.qpid.proton.amqp.transport.ReceiverSettleMode;
import org.apache.qpid.proton.amqp.transport.SenderSettleMode;
import org.apache.qpid.proton.engine.Link;
import org.apache.qpid.proton.engine.Receiver;
import org.apache.qpid.proton.engine.Sender;

/** Validates the attach frames of a connection, and creates the link that each one asks for. */
final class LinkFactory {
  private static final Symbol COPY = Symbol.valueOf("copy");
  private static final Symbol MOVE = Symbol.valueOf("move");
  private static final Symbol TOKEN = Symbol.valueOf("restante:token");

  private final PeerConnection peer;
  private final ConnectionTransactions transactions;
  private final DynamicDestinations temporary;
  private final SubscriptionLinks subscriptions;
  private final NoLocalFilter local = new NoLocalFilter();

  LinkFactory(
      PeerConnection peer, ConnectionTransactions transactions, DynamicDestinations temporary) {
    this.subscriptions = new SubscriptionLinks(peer, temporary);
    this.peer = peer;
    this.transactions = transactions;
    this.temporary = temporary;
  }

  /**
   * Returns the link for an attach. Sets the fields of the answer.
   *
   * @throws RestanteException if the link is refused
   */
  AmqpLink attach(Link link) {
    peer.shared().rates().take(RateLimit.READ, peer.caller().principalId());
    if (link instanceof Sender sender) {
      return sender.getRemoteSource() instanceof Source wanted
          ? consumer(sender, wanted)
          : subscriptions.unsubscribe(sender);
    }
    Receiver receiver = (Receiver) link;
    receiver.setSource(receiver.getRemoteSource());
    receiver.setSenderSettleMode(receiver.getRemoteSenderSettleMode());
    receiver.setReceiverSettleMode(ReceiverSettleMode.FIRST);
    return receiver.getRemoteTarget() instanceof Coordinator
        ? coordinator(receiver)
        : producer(receiver);
  }

  private AmqpLink coordinator(Receiver receiver) {
    Coordinator coordinator = new Coordinator();
    coordinator.setCapabilities(
        TxnCapability.LOCAL_TXN,
        TxnCapability.MULTI_TXNS_PER_SSN,
        TxnCapability.MULTI_SSNS_PER_TXN);
    receiver.setTarget(coordinator);
    receiver.setMaxMessageSize(UnsignedLong.valueOf(TransactionLink.MAX_MESSAGE_BYTES));
    return new TransactionLink(peer, receiver, transactions);
  }

  private AmqpLink producer(Receiver receiver) {
    Target wanted = receiver.getRemoteTarget() instanceof Target target ? target : new Target();
    Target answer = new Target();
    receiver.setTarget(answer);
    if (!wanted.getDynamic() && Objects.toString(wanted.getAddress(), "").isEmpty()) {
      answer.setAddress(wanted.getAddress());
      answer.setCapabilities(wanted.getCapabilities());
      receiver.setMaxMessageSize(UnsignedLong.valueOf(SendTargets.MAX_MESSAGE_BYTES));
      return new ProducerLink(peer, receiver, null, transactions, local, true);
    }
    return open(
        wanted,
        wanted.getAddress(),
        answer,
        target -> {
          SendTargets targets = peer.shared().targets();
          if (!wanted.getDynamic()) {
            peer.createIfMissing(target, SendTargets.capability(target));
            targets.require(peer.caller(), target);
          }
          receiver.setMaxMessageSize(UnsignedLong.valueOf(targets.largest(target)));
          return new ProducerLink(
              peer, receiver, target, transactions, local, !wanted.getDynamic());
        });
  }

  private AmqpLink consumer(Sender sender, Source wanted) {
    Selector selector = TerminusFields.selector(wanted);
    boolean showsTokens = TerminusFields.has(sender.getRemoteDesiredCapabilities(), TOKEN);
    Source answer = new Source();
    answer.setFilter(
        selector == null && !TerminusFields.hasNoLocal(wanted) ? null : wanted.getFilter());
    SourceName name = SourceName.of(wanted.getAddress());
    return open(
        wanted,
        name.address(),
        answer,
        source -> {
          boolean isTopic = source instanceof TopicAddress;
          boolean browses = browses(wanted, source);
          FeedRequest request =
              new FeedRequest(
                  source,
                  withoutLocal(sender, source, selector),
                  browses,
                  showsTokens,
                  name.complete());
          peer.createIfMissing(
              source,
              isTopic
                  ? Capability.TOPIC_READ
                  : browses ? Capability.QUEUE_READ : Capability.QUEUE_CONSUME);
          temporary.requireUsable(source);
          Function<MessageFeed, AmqpLink> link = feed -> consumer(sender, answer, request, feed);
          return isTopic && SubscriptionLinks.isNamed(wanted)
              ? subscriptions.subscribe(sender, request, link)
              : link.apply(peer.shared().feeds().open(peer.caller(), request));
        });
  }

  /** JMS gives {@code noLocal} no effect on a queue. */
  private Selector withoutLocal(Sender sender, Address source, Selector selector) {
    Source wanted = (Source) sender.getRemoteSource();
    if (!TerminusFields.hasNoLocal(wanted) || source instanceof QueueAddress) {
      return selector;
    }
    if (!(source instanceof TopicAddress)
        || TerminusFields.has(wanted.getCapabilities(), TerminusFields.SHARED)) {
      throw ErrorConditions.unsupported(
          "noLocal needs a topic, and a subscription that is not shared.");
    }
    return local.skippedBy(sender, selector, TerminusFields.isDurable(wanted));
  }

  /**
   * Returns true if a receiver asks for copies of the messages of a queue. A reader of a topic
   * always gets copies, and Qpid JMS asks for them in each subscription.
   */
  private static boolean browses(Source wanted, Address source) {
    Symbol mode = wanted.getDistributionMode();
    if (mode != null && !mode.equals(COPY) && !mode.equals(MOVE)) {
      throw ErrorConditions.unsupported("The distribution-mode must be move or copy.");
    }
    boolean copies = COPY.equals(mode);
    if (source instanceof QueueAddress) {
      return copies;
    }
    if (copies && !(source instanceof TopicAddress) && !SubscriptionLinks.isNamed(wanted)) {
      throw ErrorConditions.unsupported(
          "Only a queue has browsers. A receiver of a group or a mailbox takes its messages.");
    }
    return false;
  }

  private AmqpLink consumer(Sender sender, Source answer, FeedRequest request, MessageFeed feed) {
    answer.setDistributionMode(feed.lease().isPresent() ? MOVE : COPY);
    answer.setDefaultOutcome(Released.getInstance());
    answer.setOutcomes(
        Accepted.DESCRIPTOR_SYMBOL,
        Rejected.DESCRIPTOR_SYMBOL,
        Released.DESCRIPTOR_SYMBOL,
        Modified.DESCRIPTOR_SYMBOL);
    sender.setSource(answer);
    sender.setTarget(sender.getRemoteTarget());
    // Only a browser loses nothing with a settled transfer.
    sender.setSenderSettleMode(
        request.browses() && sender.getRemoteSenderSettleMode() == SenderSettleMode.SETTLED
            ? SenderSettleMode.SETTLED
            : SenderSettleMode.UNSETTLED);
    sender.setReceiverSettleMode(sender.getRemoteReceiverSettleMode());
    sender.setOfferedCapabilities(request.showsTokens() ? new Symbol[] {TOKEN} : null);
    return new ConsumerLink(peer, sender, feed, transactions, request.showsTokens());
  }

  /**
   * Opens a link to the resource of a terminus. A dynamic terminus gets a temporary queue or topic.
   */
  private AmqpLink open(
      Terminus wanted, String address, Terminus answer, Function<Address, AmqpLink> link) {
    TerminusFields.requireValid(wanted);
    answer.setCapabilities(wanted.getCapabilities());
    if (wanted.getDynamic()) {
      answer.setDynamic(true);
      return temporary.create(
          TerminusFields.isTopic(wanted),
          created -> {
            answer.setAddress(
                created instanceof TopicAddress topic
                    ? topic.topic()
                    : ((QueueAddress) created).queue());
            return link.apply(created);
          });
    }
    answer.setAddress(wanted.getAddress());
    try {
      Address resource = peer.resourceAt(address, TerminusFields.isTopic(wanted));
      subscriptions.noteUseOf(resource);
      return link.apply(resource);
    } catch (RestanteException refusal) {
      throw AmqpAddresses.named(refusal, Stream.ofNullable(wanted.getAddress()).toList());
    }
  }
}
