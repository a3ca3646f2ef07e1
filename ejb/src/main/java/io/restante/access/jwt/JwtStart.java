package io.restante.access.jwt;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/** Reads the settings at the start, so that a mistake in them stops the deployment. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class JwtStart {
  private static final Logger LOG = Logger.getLogger("io.restante.jwt.JwtStart");

  @Inject private JwtVerifier verifier;
  @Inject private SignIn signIn;

  @PostConstruct
  void read() {
    LOG.infof("Accepting tokens of Restante, and %s.", verifier.describe());
    LOG.infof("Offering %s.", signIn.describe());
  }
}
