package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** Runs 16 steps at a time, from a queue to a queue. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/sixteen"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "16")
    })
public class SixteenSlots extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/sixteenNext")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
