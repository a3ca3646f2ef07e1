package io.restante.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Connects the application of a {@code @SpringBootTest} to a real Restante. Before each test, the
 * listeners and the template move to a new domain, in which their resources are created. The test
 * gets it as a parameter of the type {@link TestRestante}.
 *
 * <p>Such tests share their application, so they do not run in parallel.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SpringDomains.class)
@ResourceLock("io.restante.junit.RestanteTest")
public @interface RestanteTest {
  /**
   * Returns true to give the application a new database in the MariaDB of the server, as its {@code
   * DataSource}. It needs MariaDB's JDBC driver. Its tests share this database.
   */
  boolean database() default false;
}
