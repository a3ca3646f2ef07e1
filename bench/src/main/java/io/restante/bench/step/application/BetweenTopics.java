package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** Runs 16 steps at a time, from a durable subscription to a topic. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/events"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "16"),
      @ActivationConfigProperty(
          propertyName = "destinationType",
          propertyValue = "jakarta.jms.Topic"),
      @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
      @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "step"),
      @ActivationConfigProperty(propertyName = "clientId", propertyValue = "step"),
      @ActivationConfigProperty(propertyName = "shareSubscriptions", propertyValue = "true")
    })
public class BetweenTopics extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/eventsNext")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
