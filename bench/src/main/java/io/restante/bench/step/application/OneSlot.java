package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** Runs one step after the other, from a queue to a queue. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/one"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
    })
public class OneSlot extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/oneNext")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
