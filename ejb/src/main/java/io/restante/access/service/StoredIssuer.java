package io.restante.access.service;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The only row of {@code jwt_issuer}: the identity provider to which all subjects belong. */
@Entity
@Table(name = "jwt_issuer")
class StoredIssuer {
  static final int SLOT = 1;

  @Id private int slot;

  private String issuer;

  protected StoredIssuer() {}

  String issuer() {
    return issuer;
  }

  void changeTo(String next) {
    issuer = next;
  }
}
