package io.restante.web.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The largest request body of a route, in bytes. Without it, the limit is {@link #DEFAULT}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface BodyLimit {
  int DEFAULT = 64 << 10;

  int value();

  /** Whether the body may have a message above 1 MiB. */
  Large large() default Large.NEVER;

  /** The routes that take large messages. */
  enum Large {
    NEVER,
    /**
     * The queue or topic of the path may allow one. The limit of the body then follows its limit.
     */
    IF_THE_PATH_ALLOWS,
    /** The body names its targets, and the limit has room for one, or for as many bytes. */
    IN_A_BATCH,

    /** The body is copied once for each level around its payloads, so 1 MiB is large already. */
    IN_A_TOOL_CALL
  }
}
