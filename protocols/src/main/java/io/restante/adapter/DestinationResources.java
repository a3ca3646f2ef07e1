package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.ResourceAutoCreator;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.QueueAddress;
import io.restante.topic.TopicAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.regex.Pattern;

/** Finds the resources of JMS destinations, and creates missing queues and topics. */
@ApplicationScoped
public class DestinationResources {

  /** Artemis reads {@code orders?consumer-priority=5} as the queue {@code orders}. */
  private static final Pattern PARAMETERS = Pattern.compile("[?][\\w-]+=");

  @Inject private ApplicationAccess applications;
  @Inject private ResourceAutoCreator missing;

  /**
   * Returns the resource of a name. Artemis takes any text, and WildFly makes names such as {@code
   * shop_java:app/orders}. Such a name gets a valid one.
   *
   * @throws RestanteException NOT_FOUND if the name has parameters, or is a malformed address
   */
  public static Address addressOf(String name, boolean isTopic) {
    try {
      return AmqpAddresses.parse(name, isTopic);
    } catch (RestanteException malformed) {
      if (name.isBlank() || name.startsWith("/")) {
        throw malformed;
      }
      if (PARAMETERS.matcher(name).find()) {
        throw new RestanteException(
            ErrorCode.NOT_FOUND,
            "The name %s has parameters, which only Artemis reads. Name only the queue or topic."
                .formatted(Identifiers.quote(name)));
      }
      return isTopic ? TopicAddress.of(JmsNames.name(name)) : QueueAddress.of(JmsNames.name(name));
    }
  }

  /**
   * Creates a missing queue as its first use by an application would. The routes of its dead
   * letters run in the creator's name, so the administrator creates it only if applications may
   * not.
   */
  public void ensureForApplications(Caller administrator, QueueAddress queue) {
    applications.requireStart();
    if (missing.isMissing(queue)) {
      Caller usual = applications.caller(null);
      missing.create(
          applications.allows(usual, Capability.QUEUE_MANAGE, queue) ? usual : administrator,
          queue);
    }
  }

  /**
   * Creates a queue or topic if it is missing.
   *
   * @param isTemporary whether the destination is a temporary one, of any provider
   */
  void ensure(Caller caller, Address resource, boolean isTemporary) {
    if (!missing.isMissing(resource)) {
      return;
    }
    if (isTemporary || TemporaryResources.hasTemporaryName(resource)) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "The temporary destination %s is deleted, or belongs to another provider."
              .formatted(resource.resource()));
    }
    Capability wanted = ResourceAutoCreator.manager(resource);
    if (!applications.allows(caller, wanted, resource)) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "%s does not exist. Create it, or grant the principal %s the capability %s."
              .formatted(AmqpAddresses.of(resource), applications.describe(caller), wanted.text()));
    }
    missing.create(caller, resource);
  }
}
