package io.restante.platform.time;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Qualifies the injected clock that shows {@link ClockReading#expiryTime}. */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface ForExpiry {}
