package io.restante.mailbox.device;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.DeviceAccess;
import io.restante.access.service.DevicePrincipals;
import io.restante.access.service.EnrolledDevice;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.DomainService;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.DeviceState;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.service.MailboxSetup;
import io.restante.mailbox.service.ReceiverActivity;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.MailboxStore;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Enrols and shows devices (ADR 75).
 *
 * <p>A batch is one transaction, so a crash leaves all its accepted devices or none. It locks the
 * principals of the devices that exist, and then their mailboxes, each by ascending id. Then it
 * inserts the new devices. If two requests enrol the same device at once, the second one violates a
 * unique name. It is repeated, and finds the device.
 */
@Stateless
public class DeviceService {

  @Inject private DevicePrincipals principals;
  @Inject private MailboxStore mailboxes;
  @Inject private MailboxSetup setup;
  @Inject private MailboxConfig limits;
  @Inject private ReceiverActivity receivers;
  @Inject private DomainService domains;
  @Inject private AccessControl access;

  /**
   * Enrols devices of one domain with different names. Each is accepted or refused by itself.
   *
   * @param items the enrolments that have passed {@link DevicePrincipals#authorize}, and the
   *     refusals of the others
   */
  public List<RequestDecision<EnrolmentReceipt>> enrol(
      Caller caller, List<RequestDecision<DeviceEnrolment>> items) {
    List<DeviceAccess> wanted =
        items.stream()
            .filter(item -> item.refusal() == null)
            .map(item -> item.result().access())
            .toList();
    if (wanted.isEmpty()) {
      return items.stream()
          .map(item -> RequestDecision.<EnrolmentReceipt>refused(item.refusal()))
          .toList();
    }
    Batch batch = new Batch(caller, wanted);
    List<RequestDecision<DeviceAccess>> decisions = new ArrayList<>();
    for (RequestDecision<DeviceEnrolment> item : items) {
      RequestDecision<DeviceAccess> decision = item.then(batch::accept);
      // A temporary refusal must not become part of a stored answer.
      if (decision.refusal() != null
          && item.refusal() == null
          && decision.refusal().code().retryable()) {
        throw decision.refusal();
      }
      decisions.add(decision);
    }
    batch.write();
    return decisions.stream().map(decision -> decision.then(batch::receipt)).toList();
  }

  /** Returns the committed state of a device. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public DeviceState get(Caller caller, MailboxAddress address) {
    access.requireAny(caller, List.of(Capability.DEVICE_ENROL, Capability.DEVICE_ERASE), address);
    EnrolledDevice device =
        principals
            .find(domains.requireId(address.domain()), address.mailbox())
            .orElseThrow(NotFoundException::new);
    return device.state(
        address,
        mailboxes
            .read(device.mailboxId())
            .map(mailbox -> mailbox.state(address, receivers.lastSeen(mailbox.id())))
            .orElse(null));
  }

  /** Locks a device if there is a precondition, and requires that it holds. Checks no grant. */
  public void require(Precondition precondition, MailboxAddress address) {
    if (!precondition.equals(Precondition.NONE)) {
      require(
          precondition,
          address,
          principals.lock(domains.requireId(address.domain()), address.mailbox()),
          mailboxes::read);
    }
  }

  private static void require(
      Precondition precondition,
      MailboxAddress address,
      Optional<EnrolledDevice> present,
      LongFunction<Optional<Mailbox>> mailboxes) {
    precondition.require(
        "device",
        () ->
            present
                .map(
                    device ->
                        device.state(
                            address,
                            mailboxes
                                .apply(device.mailboxId())
                                .map(mailbox -> mailbox.state(address, null))
                                .orElse(null)))
                .map(SettingsTag::of));
  }

  private final class Batch {
    private final Caller caller;
    private final long domainId;
    private final Set<String> takenNames;
    private final DevicePrincipals.Batch devices;
    private final Map<Long, Instant> lastSeen;
    private final Map<String, Mailbox> locked = new HashMap<>();
    private final Map<MailboxAddress, MailboxSettings> added = new HashMap<>();

    Batch(Caller caller, List<DeviceAccess> wanted) {
      this.caller = caller;
      domainId = domains.requireId(wanted.get(0).address().domain());
      // Before the devices, so that a concurrent enrolment of the same device is no conflict.
      takenNames = mailboxes.takenNames(domainId, wanted.stream().map(DeviceAccess::name).toList());
      devices = principals.lock(caller, domainId, wanted);
      lastSeen = receivers.lastSeenOfAll(devices.mailboxIds());
      mailboxes
          .lockAllToChange(new TreeSet<>(devices.mailboxIds()))
          .forEach(mailbox -> locked.put(mailbox.name(), mailbox));
    }

    /** Accepts an enrolment, or refuses it before its first change. */
    DeviceAccess accept(DeviceEnrolment enrolment) {
      DeviceAccess wanted = enrolment.access();
      require(
          enrolment.precondition(),
          wanted.address(),
          devices.find(wanted.name()),
          id -> Optional.ofNullable(locked.get(wanted.name())));
      if (devices.check(wanted)) {
        changeMailbox(enrolment);
      } else if (takenNames.contains(wanted.name())) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "A mailbox that belongs to no device has this name. Choose a different name.");
      } else {
        added.put(wanted.address(), settings(enrolment, MailboxSettings.defaults()));
      }
      devices.accept(wanted);
      return wanted;
    }

    void write() {
      List<Mailbox> created = setup.createAll(domainId, added);
      created.forEach(mailbox -> locked.put(mailbox.name(), mailbox));
      devices.write(created.stream().collect(Collectors.toMap(Mailbox::name, Mailbox::id)));
    }

    EnrolmentReceipt receipt(DeviceAccess wanted) {
      Mailbox mailbox = locked.get(wanted.name());
      return devices.receipt(wanted, mailbox.state(wanted.address(), lastSeen.get(mailbox.id())));
    }

    private void changeMailbox(DeviceEnrolment enrolment) {
      Mailbox mailbox = locked.get(enrolment.access().name());
      if (mailbox == null) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The mailbox of the device was deleted. Erase the device, and enrol it again.");
      }
      MailboxSettings wanted = settings(enrolment, mailbox.settings());
      if (!mailbox.has(wanted)) {
        // A lower maximum of the instance shortens the time to live without the caller's request.
        if (!wanted.equals(limits.within(mailbox.settings()))) {
          access.requireAlso(
              caller,
              Capability.MAILBOX_MANAGE,
              enrolment.access().address(),
              "The device is enrolled already, and this would change its mailbox.");
        }
        mailbox.requireConsistent();
        setup.change(caller, enrolment.access().address(), mailbox, wanted);
      }
    }

    private MailboxSettings settings(DeviceEnrolment enrolment, MailboxSettings current) {
      try {
        return setup.validate(current, enrolment.settings());
      } catch (ValidationFailedException e) {
        throw e.in("mailbox");
      }
    }
  }
}
