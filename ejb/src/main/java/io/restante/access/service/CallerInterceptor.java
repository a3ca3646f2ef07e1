package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/**
 * Replaces a {@linkplain Caller#named named} caller of a session bean by its id, and names the
 * principal in a FORBIDDEN. All other code sees only ids, so this interceptor must run before any
 * that reads the caller. The caller is the first parameter of a method.
 */
public class CallerInterceptor {
  @Inject PrincipalNames names;

  @AroundInvoke
  Object call(InvocationContext call) throws Exception {
    Object[] parameters = call.getParameters();
    if (parameters.length == 0 || !(parameters[0] instanceof Caller given)) {
      return call.proceed();
    }
    Caller caller = names.resolve(given);
    if (given.name() != null) {
      Object[] resolved = parameters.clone();
      resolved[0] = caller;
      call.setParameters(resolved);
    }
    try {
      return call.proceed();
    } catch (RestanteException refusal) {
      if (refusal.code() != ErrorCode.FORBIDDEN) {
        throw refusal;
      }
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "%s The caller is the principal %s."
              .formatted(refusal.getMessage(), names.describe(caller)));
    }
  }
}
