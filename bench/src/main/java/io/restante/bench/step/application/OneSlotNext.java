package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** The second MDB of the chain that begins with {@link OneSlot}. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:global/step/oneNext"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
    })
public class OneSlotNext extends Step implements MessageListener {
  @Resource(lookup = "java:global/step/replies")
  private Destination replies;

  @Override
  Destination replies() {
    return replies;
  }
}
