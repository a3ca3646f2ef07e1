package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** The second MDB of the chain that begins with {@link SixteenSlots}. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/sixteenNext"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "16")
    })
public class SixteenSlotsNext extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/replies")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
