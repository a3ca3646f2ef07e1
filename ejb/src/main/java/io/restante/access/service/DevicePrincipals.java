package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.DeviceState;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.MailboxState;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.database.AfterCommitAction;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates and changes the principals of devices, for callers that need not be administrators.
 * {@link DeviceGrants} has the rules. This is no session bean, because the refusal of one device
 * must not roll back the others.
 */
@ApplicationScoped
public class DevicePrincipals {

  private static final String TO_ACT_AS_DEVICE =
      "you need mailbox:receive on its mailbox, and each further grant that the device has.";

  @Inject private DeviceStore devices;
  @Inject private PrincipalStore principals;
  @Inject private PolicyCache policies;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private ChangeLog changes;
  @Inject private TokenConfig tokenConfig;
  @Inject private DeviceSubjectCheck deviceSubjects;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** Requires the grants that an enrolment needs, whether or not the device exists. */
  public void authorize(Caller caller, DeviceAccess wanted) {
    access.require(caller, Capability.DEVICE_ENROL, wanted.address());
    if (wanted.subject() != null) {
      access.require(caller, Capability.DEVICE_BIND, wanted.address());
    }
    DeviceGrants rules = new DeviceGrants(wanted.address(), policies.grants(caller));
    for (Grant grant : DeviceGrants.toSubmit(wanted)) {
      if (!rules.mayGive(grant)) {
        throw access.forbidden(
            caller,
            entry(caller, "device.enrol", wanted).withDetail("submitTo " + grant.resource()),
            "For submitTo, you need the capability device:enrol on %s. Ask an administrator for a grant."
                .formatted(Identifiers.quote(grant.resource())));
      }
    }
  }

  /** Returns a device, read without a lock. */
  public Optional<EnrolledDevice> find(long domainId, String name) {
    return devices.find(domainId, name);
  }

  /** Returns a device, and locks its principal. */
  public Optional<EnrolledDevice> lock(long domainId, String name) {
    return Optional.ofNullable(devices.lock(domainId, List.of(name)).get(name));
  }

  /** Begins authorized enrolments in the current transaction. Locks the devices that exist. */
  public Batch lock(Caller caller, long domainId, List<DeviceAccess> wanted) {
    return new Batch(caller, domainId, wanted);
  }

  private static AuditEntry entry(Caller caller, String action, DeviceAccess device) {
    return AuditEntry.of(caller.principalId(), action).on(device.address());
  }

  private static RestanteException conflict(String detail) {
    return new RestanteException(ErrorCode.CONFLICT, detail);
  }

  /**
   * The enrolments of one transaction. Call {@link #check} and {@link #accept} for each, then
   * {@link #write} once, and then {@link #receipt} for each.
   */
  public final class Batch {
    private final Instant now = clock.instant();
    private final Instant tokenEnd = tokenConfig.end(now, null);
    private final Caller caller;
    private final List<Grant> ofCaller;
    private final long domainId;
    private final Set<String> takenNames;
    private final Set<String> takenSubjects;
    private final Map<String, EnrolledDevice> enrolled;
    private final Map<String, DeviceAccess> added = new TreeMap<>();
    private final Map<Long, IssuedToken> tokens = new TreeMap<>();
    private final List<AuditEntry> entries = new ArrayList<>();

    private Batch(Caller caller, long domainId, List<DeviceAccess> wanted) {
      this.caller = caller;
      this.domainId = domainId;
      ofCaller = policies.grants(caller);
      takenNames = devices.takenNames(wanted.stream().map(DeviceAccess::principalName).toList());
      takenSubjects =
          new HashSet<>(
              devices.takenSubjects(
                  wanted.stream().map(DeviceAccess::subject).filter(Objects::nonNull).toList()));
      // This read is the last, so that a concurrent enrolment of the same device is no conflict.
      enrolled = devices.lock(domainId, wanted.stream().map(DeviceAccess::name).toList());
    }

    public Optional<EnrolledDevice> find(String name) {
      return Optional.ofNullable(enrolled.get(name));
    }

    public List<Long> mailboxIds() {
      return enrolled.values().stream().map(EnrolledDevice::mailboxId).toList();
    }

    /**
     * Returns true if the device is enrolled. Changes nothing.
     *
     * @throws RestanteException if the enrolment is refused
     */
    public boolean check(DeviceAccess wanted) {
      EnrolledDevice device = enrolled.get(wanted.name());
      if (device != null) {
        checkRepetition(wanted, device);
      } else if (takenNames.contains(wanted.principalName())) {
        throw conflict(
            "A principal that was not enrolled has the name for this device's principal."
                + " Choose a different name, or ask an administrator to erase that principal.");
      }
      if (hasNewSubject(wanted, device)) {
        deviceSubjects.require(wanted.subject());
        if (takenSubjects.contains(wanted.subject())) {
          throw conflict("Another principal has this subject. Each device needs its own subject.");
        }
      }
      return device != null;
    }

    /** Accepts a checked enrolment. */
    public void accept(DeviceAccess wanted) {
      EnrolledDevice device = enrolled.get(wanted.name());
      if (wanted.subject() != null) {
        takenSubjects.add(wanted.subject());
      }
      if (device == null) {
        added.put(wanted.name(), wanted);
      } else {
        change(wanted, device);
      }
    }

    /** Stores the new devices, whose mailboxes exist now, and all tokens and audit records. */
    public void write(Map<String, Long> newMailboxIds) {
      enrolled.putAll(devices.add(domainId, List.copyOf(added.values()), newMailboxIds, now));
      for (DeviceAccess wanted : added.values()) {
        if (wanted.issueToken()) {
          issueToken(enrolled.get(wanted.name()));
        }
        record("device.enrol", wanted, List.of(), wanted.subject() != null);
      }
      devices.addTokens(tokens, now, tokenEnd);
      audit.recordAll(entries);
      // A device often tries its JWT before it signs up, and this node has cached the failure.
      transaction.registerInterposedSynchronization(
          new AfterCommitAction(() -> takenSubjects.forEach(policies::forgetSubject)));
    }

    public EnrolmentReceipt receipt(DeviceAccess wanted, MailboxState mailbox) {
      EnrolledDevice device = enrolled.get(wanted.name());
      DeviceState state = device.state(wanted.address(), mailbox);
      IssuedToken token = tokens.get(device.principal.id());
      List<String> warnings = new ArrayList<>();
      if (wanted.issueToken() && token == null) {
        warnings.add(
            "No token was issued, because the device was enrolled before. For a further token, "
                + TO_ACT_AS_DEVICE);
      }
      if (wanted.submitTo() != null && !wanted.submitTo().containsAll(state.submitTo())) {
        warnings.add("The device keeps the patterns of submitTo on which you lack device:enrol.");
      }
      boolean created = added.containsKey(wanted.name());
      return token == null
          ? new EnrolmentReceipt(state, created, null, null, null, warnings)
          : new EnrolmentReceipt(
              state, created, token.tokenId(), token.token(), tokenEnd, warnings);
    }

    private void checkRepetition(DeviceAccess wanted, EnrolledDevice device) {
      if (device.principal.isDisabled()) {
        throw conflict(
            device.principal.state().erasingSince() == null
                ? "The device is disabled. To use its name again, erase it."
                : "The device is being erased. Its name is free when the erasure has finished.");
      }
      DeviceGrants rules = new DeviceGrants(wanted.address(), ofCaller);
      if (hasNewSubject(wanted, device) && !rules.mayActAsDevice(device.grants)) {
        throw access.forbidden(
            caller,
            entry(caller, "device.bind", wanted),
            "The device was enrolled without this subject. To change that, " + TO_ACT_AS_DEVICE);
      }
      if (rules.after(wanted, device.grants).size() > PrincipalService.MAX_GRANTS) {
        throw conflict(
            "The device would have more than %d grants. Use prefixes in submitTo."
                .formatted(PrincipalService.MAX_GRANTS));
      }
    }

    private void change(DeviceAccess wanted, EnrolledDevice device) {
      Principal principal = device.principal;
      DeviceGrants rules = new DeviceGrants(wanted.address(), ofCaller);
      List<Grant> grants = rules.after(wanted, device.grants);
      boolean newGrants = !Set.copyOf(grants).equals(Set.copyOf(device.grants));
      boolean newSubject = hasNewSubject(wanted, device);
      boolean newToken = wanted.issueToken() && rules.mayActAsDevice(grants);
      if (newGrants) {
        principal.changePolicy(principal.state().policyEpoch());
        principals.replaceGrants(principal, grants);
        enrolled.put(wanted.name(), new EnrolledDevice(principal, grants, device.mailboxId()));
      }
      if (newSubject) {
        principal.setSubject(wanted.subject());
      }
      if (newToken) {
        issueToken(device);
      }
      if (newGrants || newSubject) {
        changes.record(Change.ofPrincipal(principal.principalId()), access::principalChanged);
      }
      if (newGrants || newSubject || newToken) {
        record("device.change", wanted, device.grants, newSubject);
      }
    }

    private void issueToken(EnrolledDevice device) {
      tokens.put(
          device.principal.id(), new IssuedToken(PrincipalService.newId(), SecretToken.generate()));
    }

    private void record(
        String action, DeviceAccess wanted, List<Grant> before, boolean newSubject) {
      EnrolledDevice device = enrolled.get(wanted.name());
      String detail =
          "principal "
              + device.principal.principalId()
              + (newSubject ? ", new subject" : "")
              + (tokens.containsKey(device.principal.id()) ? ", new token" : "");
      entries.addAll(
          GrantChanges.entries(
              entry(caller, action, wanted).withDetail(detail), before, device.grants));
    }

    private static boolean hasNewSubject(DeviceAccess wanted, EnrolledDevice device) {
      return wanted.subject() != null
          && (device == null || !wanted.subject().equals(device.principal.state().subject()));
    }
  }
}
