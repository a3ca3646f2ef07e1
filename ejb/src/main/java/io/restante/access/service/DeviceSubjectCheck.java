package io.restante.access.service;

import io.restante.access.DeviceSubjects;
import io.restante.access.jwt.JwtVerifier;
import io.restante.platform.database.MixedVersions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Checks a new subject of a device. Without a device claim, no form of a subject is special. */
@ApplicationScoped
class DeviceSubjectCheck {
  @Inject private JwtVerifier verifier;
  @Inject private MixedVersions versions;

  /** An earlier build would let a plain {@code sub} match the subject of a device. */
  void require(String subject) {
    if (DeviceSubjects.isOfDevice(subject) && verifier.hasDeviceClaim()) {
      DeviceSubjects.requireWellFormed(subject);
      versions.require(PrincipalService.DEVICES_MIGRATION, "Subjects with a device");
    }
  }
}
