package io.restante.access.service;

import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.platform.database.pool.IdleTransactionLimit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Table {@code jwt_issuer}. A transaction locks its row before any principal. */
@ApplicationScoped
class IssuerStore {
  /** Locks an existing row exclusively, so that two writers do not share it and deadlock. */
  private static final SqlStatement ADD =
      new SqlStatement(
          "INSERT INTO jwt_issuer (slot, issuer) VALUES (?, '')"
              + " ON DUPLICATE KEY UPDATE slot = slot");

  private static final SqlStatement ADD_IF_MISSING =
      new SqlStatement("INSERT IGNORE INTO jwt_issuer (slot, issuer) VALUES (?, ?)");

  private static final SqlStatement CLEAR_SUBJECTS =
      new SqlStatement(
          "UPDATE principal FORCE INDEX (principal_subject) SET subject = NULL"
              + " WHERE subject IS NOT NULL LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private IdleTransactionLimit idleLimit;

  /** Returns false if an issuer is stored already. */
  boolean addIfMissing(String issuer) {
    return ADD_IF_MISSING.execute(entities, StoredIssuer.SLOT, issuer) > 0;
  }

  /** Locks the row. A missing row is inserted with an empty issuer, which matches no token. */
  StoredIssuer lock() {
    idleLimit.apply();
    ADD.execute(entities, StoredIssuer.SLOT);
    return EntityLookup.lock(entities, StoredIssuer.class, StoredIssuer.SLOT);
  }

  /** Returns true unless the subjects belong to another issuer. Takes no lock. */
  boolean admits(String issuer) {
    StoredIssuer stored = EntityLookup.find(entities, StoredIssuer.class, StoredIssuer.SLOT);
    return stored == null || stored.issuer().equals(issuer);
  }

  int clearSubjects(int limit) {
    return CLEAR_SUBJECTS.execute(entities, limit);
  }
}
