package io.restante.platform.flush;

import io.restante.error.RestanteException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets the reads and the conflicts of a session bean pass the {@link FlushBarrier}. The result of a
 * write needs no barrier, because it holds only if its transaction commits.
 */
public class FlushInterceptor {
  @Inject private FlushBarrier barrier;

  /** Marks a method that returns stored data, and writes nothing. */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Reads {}

  @AroundInvoke
  Object call(InvocationContext call) throws Exception {
    Runnable flush = barrier.begin();
    Object result;
    try {
      result = call.proceed();
    } catch (RestanteException refusal) {
      if (refusal.code().decided()) {
        flush.run();
      }
      throw refusal;
    }
    if (call.getMethod().isAnnotationPresent(Reads.class)) {
      flush.run();
    }
    return result;
  }
}
