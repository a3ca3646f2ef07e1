package io.restante.platform.database.pool;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.TransactionRetry;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/**
 * Makes a session bean use the connection of its caller's transaction, if the caller is another
 * application.
 */
public class CallersConnectionInterceptor {
  @AroundInvoke
  Object join(InvocationContext call) throws Exception {
    joinCaller();
    try {
      return call.proceed();
    } catch (RuntimeException failure) {
      throw DatabaseErrors.isOfSecondDatasource(failure)
          ? TransactionRetry.translate(failure)
          : failure;
    }
  }

  /** Does the same for one call of a bean that does not always use that connection. */
  public static void joinCaller() {
    if (ConnectionPools.isInForeignTransaction()) {
      ConnectionPools.joinCaller().noteLocks();
    }
  }
}
