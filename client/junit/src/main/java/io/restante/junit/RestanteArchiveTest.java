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
 * Gives each test a new server, on which it can {@linkplain TestRestante#deploy deploy} a WAR, an
 * EAR or a JAR. The test gets the domain {@code main} as a parameter of the type {@link
 * TestRestante}, because MDBs and session beans use this domain. After the test, the server ends
 * with its deployments, its configuration and its data.
 *
 * <p>A server needs much memory, so the tests of a JVM with this annotation run one after another.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(ServerPerTest.class)
@ResourceLock("io.restante.junit.RestanteArchiveTest")
public @interface RestanteArchiveTest {
  /** Returns environment variables of the server, such as {@code RESTANTE_DEFAULT_JMS=true}. */
  String[] environment() default {};
}
