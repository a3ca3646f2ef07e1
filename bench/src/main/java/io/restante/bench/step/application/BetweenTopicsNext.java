package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** The second MDB of the chain that begins with {@link BetweenTopics}. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/eventsNext"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "16"),
      @ActivationConfigProperty(
          propertyName = "destinationType",
          propertyValue = "jakarta.jms.Topic"),
      @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
      @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "next"),
      @ActivationConfigProperty(propertyName = "clientId", propertyValue = "next"),
      @ActivationConfigProperty(propertyName = "shareSubscriptions", propertyValue = "true")
    })
public class BetweenTopicsNext extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/results")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
