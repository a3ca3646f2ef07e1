package io.restante.platform.config;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Qualifies an injected executor on which no task of another application runs. */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface DedicatedExecutor {}
