package io.restante.web.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a GET route that checks the token and the grants of its caller after each read, so that
 * {@link ReadCheckFilter} leaves it out. A long poll must outlast the loss of an unrelated grant.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ChecksAfterRead {}
