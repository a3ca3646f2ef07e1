package io.restante.platform.database;

import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/** Refuses calls from other applications on the server until this one has started. */
public class StartupGateInterceptor {
  @Inject private StartupGate start;

  @AroundInvoke
  Object call(InvocationContext call) throws Exception {
    start.awaitWithServer();
    start.require();
    return call.proceed();
  }
}
