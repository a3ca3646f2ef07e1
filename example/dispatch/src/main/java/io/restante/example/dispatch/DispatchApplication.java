package io.restante.example.dispatch;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves {@link Jobs} at the root of the application. */
@ApplicationPath("/")
public class DispatchApplication extends Application {}
