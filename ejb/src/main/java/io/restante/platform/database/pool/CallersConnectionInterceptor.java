package io.restante.platform.database.pool;

import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/** Lets a session bean of applications use the connection of their transaction. */
public class CallersConnectionInterceptor {
  @AroundInvoke
  Object join(InvocationContext call) throws Exception {
    if (ConnectionPools.isInForeignTransaction()) {
      ConnectionPools.joinCaller().noteLocks();
    }
    return call.proceed();
  }
}
