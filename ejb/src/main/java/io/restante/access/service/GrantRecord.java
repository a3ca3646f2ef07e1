package io.restante.access.service;

import io.restante.access.Capability;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

/** A stored {@link Grant}. Rows are not updated, because all grants are replaced together. */
@Entity
@Immutable
@Table(name = "access_grant")
class GrantRecord {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  @Column(name = "principal")
  private Long principal;

  private String domain;
  private String capability;
  private String resource;

  protected GrantRecord() {}

  GrantRecord(Principal principal, Grant grant) {
    this.principal = principal.id();
    this.domain = grant.domain();
    this.capability = grant.capability().text();
    this.resource = grant.resource();
  }

  long id() {
    return id;
  }

  long principal() {
    return principal;
  }

  Grant grant() {
    return new Grant(domain, Capability.parse("capability", capability), resource);
  }
}
