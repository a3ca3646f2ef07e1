package io.restante.access.ratelimit;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/** Reads the limits at the start, so that a mistake in them stops the deployment. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class RateLimitStart {
  private static final Logger LOG = Logger.getLogger("io.restante.ratelimit.RateLimitStart");

  @Inject private RequestRateLimiter limits;
  @Inject private ClientAddresses addresses;

  @PostConstruct
  void read() {
    LOG.infof("Using %s; %s.", limits.describe(), addresses.describe());
  }
}
