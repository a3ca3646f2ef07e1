package io.restante.installation.upgrade;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.Grant;
import io.restante.access.service.GrantUpgradeGuard;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Guards the capabilities that release 7 does not know. It fails to read their grants. */
@ApplicationScoped
public class NewCapabilities implements GrantUpgradeGuard {
  @Inject private UpgradeService upgrade;

  @Override
  public void requireStorable(Caller caller, List<Grant> grants) {
    if (grants.stream().anyMatch(grant -> grant.capability() == Capability.MAILBOX_INSPECT)) {
      upgrade.requireComplete(caller, "A grant of " + Capability.MAILBOX_INSPECT.text());
    }
  }
}
