package io.restante.web.request;

import io.restante.access.ratelimit.RateLimit;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The rate limit for which a request counts, on a resource class or one of its methods. Without it,
 * {@code GET} counts as a read, and every other method as a write.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Limited {
  RateLimit value();

  /** True if the limit depends on the request body. The route must then count each request. */
  boolean countsItself() default false;
}
