package io.restante.platform.database.pool;

import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/**
 * Makes a session bean use the connection of its caller's transaction, if the caller is another
 * application.
 */
public class CallersConnectionInterceptor {
  @AroundInvoke
  Object join(InvocationContext call) throws Exception {
    if (ConnectionPools.isInForeignTransaction()) {
      ConnectionPools.joinCaller().noteLocks();
    }
    return call.proceed();
  }
}
