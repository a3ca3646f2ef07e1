package io.restante.jms.connection;

import io.restante.jms.spi.Place;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.Session;
import java.io.IOException;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.amqp.AmqpSession;
import org.apache.qpid.jms.provider.amqp.message.AmqpCodec;
import org.apache.qpid.proton.codec.ReadableBuffer;

/** Decodes the AMQP messages of one source into JMS messages, as Qpid JMS does for a link. */
public final class JmsMessageDecoder {

  private final AmqpConsumer consumer;

  public JmsMessageDecoder(Place source) {
    this(DestinationMapper.of(source));
  }

  /** Qpid JMS takes the destination and its policies from a consumer, which needs no link. */
  JmsMessageDecoder(JmsDestination source) {
    SharedConnection qpid = SharedConnection.get();
    JmsSessionInfo session = new JmsSessionInfo(qpid.newSessionId());
    session.setAcknowledgementMode(Session.AUTO_ACKNOWLEDGE);
    JmsConsumerInfo info = new JmsConsumerInfo(new JmsConsumerId(session.getId(), 1), null);
    info.setDestination(source);
    info.setDeserializationPolicy(qpid.getDeserializationPolicy());
    consumer = new AmqpConsumer(new AmqpSession(qpid.codec(), session, null), info, null);
  }

  /**
   * Returns a message that is read-only. An object in it is read only when the application asks.
   */
  public JmsMessage decode(byte[] bytes) throws JMSException {
    try {
      JmsMessage message =
          AmqpCodec.decodeMessage(consumer, ReadableBuffer.ByteBufferReader.wrap(bytes))
              .asJmsMessage();
      message.onDispatch();
      return message;
    } catch (IOException | RuntimeException malformed) {
      // The text of the exception may quote the message.
      throw new MessageFormatException(
          "JMS cannot read this AMQP message: " + malformed.getClass().getName());
    }
  }
}
