package io.restante.jms.spi;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets the resource adapter find the {@link Engine} of the EAR, and lets the EAR find the active
 * MDBs and the temporary resources. Each side can outlive the other.
 */
public final class Registry {

  private static final AtomicReference<Engine> ENGINE = new AtomicReference<>();
  private static final Set<Bean> BEANS = ConcurrentHashMap.newKeySet();

  /** The keys are weak, so the resources of an owner that is never closed expire. */
  private static final Map<Object, OwnResource> TEMPORARY = new WeakHashMap<>();

  /** A message-driven bean that is active. */
  public interface Bean {
    BeanState state();

    /** Ends a back-off, because there is a new engine. */
    void wake();
  }

  private Registry() {}

  public static void register(Engine engine) {
    ENGINE.set(engine);
    BEANS.forEach(Bean::wake);
  }

  public static void withdraw(Engine engine) {
    ENGINE.compareAndSet(engine, null);
  }

  /**
   * Returns the engine.
   *
   * @throws Refusal UNAVAILABLE if the EAR is not deployed
   */
  public static Engine engine() {
    Engine engine = ENGINE.get();
    if (engine == null) {
      throw new Refusal(
          Refusal.UNAVAILABLE,
          "Restante is not deployed on this server. Nothing was changed. Try again.",
          true);
    }
    return engine;
  }

  public static void add(Bean bean) {
    BEANS.add(bean);
  }

  public static void remove(Bean bean) {
    BEANS.remove(bean);
  }

  public static List<BeanState> beans() {
    return BEANS.stream().map(Bean::state).toList();
  }

  /** Lets each engine extend a temporary resource, as long as its owner is reachable. */
  public static synchronized void keep(Object owner, OwnResource resource) {
    TEMPORARY.put(owner, resource);
  }

  /** Deletes the temporary resource of an owner, if it has one. */
  public static void deleteTemporary(Object owner, String user) {
    OwnResource resource;
    synchronized (Registry.class) {
      resource = TEMPORARY.remove(owner);
    }
    Engine engine = ENGINE.get();
    if (resource != null && engine != null) {
      engine.deleteTemporary(user, resource);
    }
  }

  public static synchronized List<OwnResource> temporaryResources() {
    return List.copyOf(TEMPORARY.values());
  }
}
