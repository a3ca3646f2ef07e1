package io.restante.installation;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/** In the state RESTORED, refuses calls of a session bean whose caller is no administrator. */
public class RefusedWhileRestored {
  @Inject private DispatchGate gate;
  @Inject private AccessControl access;

  @AroundInvoke
  Object call(InvocationContext call) throws Exception {
    if (gate.isRestored()) {
      for (Object parameter : call.getParameters()) {
        if (parameter instanceof Caller caller && !access.isAdministrator(caller)) {
          throw DispatchGate.restored();
        }
      }
    }
    return call.proceed();
  }
}
