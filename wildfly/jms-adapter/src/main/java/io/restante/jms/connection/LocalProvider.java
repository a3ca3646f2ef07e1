package io.restante.jms.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.restante.jms.server.JtaTransactions;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Refusal;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import java.net.URI;
import java.util.HashMap;
import java.util.Objects;
import org.apache.qpid.jms.JmsTemporaryDestination;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;

/**
 * Takes the place of the network below the sessions of Qpid JMS. Each call runs on the
 * application's thread, and so in its transaction. The ids of Qpid carry our objects as their
 * hints.
 */
final class LocalProvider extends AmqpProvider {

  private String temporaryName;

  LocalProvider() {
    super(URI.create("restante://local"), null, ProviderFutureFactory.create(new HashMap<>()));
  }

  /**
   * Sets the name for the next temporary destination. The caller holds the lock of this provider.
   */
  void nameTemporary(String name) {
    temporaryName = name;
  }

  @Override
  public void create(JmsResource resource, AsyncResult request) {
    answer(
        request,
        () -> {
          if (resource instanceof JmsConsumerInfo consumer) {
            consumer.getId().setProviderHint(session(consumer.getParentId()).subscribe(consumer));
          } else if (resource instanceof JmsTemporaryDestination temporary) {
            temporary.setAddress(temporaryName);
          }
        });
  }

  @Override
  public void start(JmsResource resource, AsyncResult request) {
    answer(
        request,
        () -> {
          if (resource instanceof JmsConsumerInfo consumer && consumer.isListener()) {
            ((MessageConsumer) consumer.getDispatcher()).setMessageListener(null);
            throw JmsExceptions.forbidden("setMessageListener. Use a message-driven bean");
          }
        });
  }

  @Override
  public void destroy(JmsResource resource, AsyncResult request) {
    answer(
        request,
        () -> {
          if (resource instanceof JmsConsumerInfo consumer) {
            session(consumer.getParentId()).unsubscribe(consumer(consumer.getId()));
          }
        });
  }

  @Override
  public void send(JmsOutboundMessageDispatch envelope, AsyncResult request) {
    answer(
        request,
        () -> {
          try {
            ServerSession session = session(envelope.getProducerId().getParentId());
            Place target = DestinationMapper.placeOf(envelope.getDestination());
            byte[] message = ByteBufUtil.getBytes((ByteBuf) envelope.getPayload());
            ThreadEncoder.forget(message);
            session.store(target, message);
          } finally {
            envelope.getMessage().onSendComplete();
          }
        });
  }

  @Override
  public void pull(JmsConsumerId id, long timeout, AsyncResult request) {
    answer(request, () -> session(id.getParentId()).run(() -> consumer(id).pull(timeout)));
  }

  @Override
  public void acknowledge(JmsInboundMessageDispatch envelope, ACK_TYPE type, AsyncResult request) {
    JmsConsumerId id = envelope.getConsumerId();
    if (type == ACK_TYPE.ACCEPTED || type == ACK_TYPE.DELIVERED) {
      answer(
          request,
          () -> session(id.getParentId()).runAcknowledgement(() -> consumer(id).settle(true)));
    } else {
      answer(request, () -> consumer(id).settle(false));
    }
  }

  @Override
  public void acknowledge(JmsSessionId id, ACK_TYPE type, AsyncResult request) {
    answer(request, session(id)::acknowledgeReceived);
  }

  private static ServerSession session(JmsSessionId id) {
    return (ServerSession) id.getProviderHint();
  }

  private static ServerConsumer consumer(JmsConsumerId id) {
    return (ServerConsumer) id.getProviderHint();
  }

  /** Qpid JMS throws the cause of a failure if that is an exception of JMS. */
  private static void answer(AsyncResult request, JtaTransactions.Call call) {
    try {
      call.run();
      request.onSuccess();
    } catch (Refusal refusal) {
      request.onFailure(new ProviderException(refusal.getMessage(), JmsExceptions.of(refusal)));
    } catch (JMSException failure) {
      request.onFailure(
          new ProviderException(
              Objects.toString(failure.getMessage(), failure.toString()), failure));
    }
  }
}
