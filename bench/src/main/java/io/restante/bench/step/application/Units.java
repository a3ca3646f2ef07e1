package io.restante.bench.step.application;

import jakarta.enterprise.context.Dependent;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The persistence units. A round uses one of them. */
@Dependent
public class Units {
  @PersistenceContext(unitName = "restante")
  private EntityManager restante;

  @PersistenceContext(unitName = "mariadb")
  private EntityManager mariadb;

  @PersistenceContext(unitName = "mariadbXa")
  private EntityManager mariadbXa;

  @PersistenceContext(unitName = "postgres")
  private EntityManager postgres;

  @PersistenceContext(unitName = "postgresXa")
  private EntityManager postgresXa;

  EntityManager named(String name) {
    return switch (name) {
      case "mariadb" -> mariadb;
      case "mariadbXa" -> mariadbXa;
      case "postgres" -> postgres;
      case "postgresXa" -> postgresXa;
      default -> restante;
    };
  }
}
