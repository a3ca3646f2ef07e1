package io.restante.release.archive;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;

/** Fails the deployment of its archive. */
@Singleton
@Startup
public class MissingDepot {
  @PostConstruct
  void start() {
    throw new IllegalStateException("The fleet has no depot.");
  }
}
