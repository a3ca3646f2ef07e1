package io.restante.access.service;

import io.restante.access.DeviceSubjects;
import io.restante.access.jwt.JwtVerifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Checks a new subject of a device. Without a device claim, no form of a subject is special. */
@ApplicationScoped
class DeviceSubjectCheck {
  @Inject private JwtVerifier verifier;

  void require(String subject) {
    if (DeviceSubjects.isOfDevice(subject) && verifier.hasDeviceClaim()) {
      DeviceSubjects.requireWellFormed(subject);
    }
  }
}
