package io.restante.jms.connection;

import io.restante.jms.spi.Place;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTemporaryQueue;
import org.apache.qpid.jms.JmsTemporaryTopic;
import org.apache.qpid.jms.JmsTopic;

/**
 * Converts between the JMS destinations of any provider and the {@link Place} of the SPI, by their
 * names.
 */
public final class DestinationMapper {

  private DestinationMapper() {}

  public static Place placeOf(Destination destination) throws JMSException {
    if (destination instanceof Queue queue) {
      return new Place(
          queue.getQueueName(),
          queue instanceof TemporaryQueue ? Place.Kind.TEMPORARY_QUEUE : Place.Kind.QUEUE);
    }
    if (destination instanceof Topic topic) {
      return new Place(
          topic.getTopicName(),
          topic instanceof TemporaryTopic ? Place.Kind.TEMPORARY_TOPIC : Place.Kind.TOPIC);
    }
    throw new InvalidDestinationException("The destination must be a queue or a topic.");
  }

  static JmsDestination of(Place place) {
    return switch (place.kind()) {
      case QUEUE -> new JmsQueue(place.name());
      case TOPIC -> new JmsTopic(place.name());
      case TEMPORARY_QUEUE -> new JmsTemporaryQueue(place.name());
      case TEMPORARY_TOPIC -> new JmsTemporaryTopic(place.name());
    };
  }
}
