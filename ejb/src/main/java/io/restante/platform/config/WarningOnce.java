package io.restante.platform.config;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Logs each text once, for warnings that every message would repeat. After 1,000 different texts,
 * it logs no more.
 */
public final class WarningOnce {

  private static final Logger LOG = Logger.getLogger("io.restante.config.WarningOnce");
  private static final int MAX_TEXTS = 1_000;
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private WarningOnce() {}

  public static void log(String text) {
    if (LOGGED.size() < MAX_TEXTS && LOGGED.add(text)) {
      LOG.warn(text);
    }
  }
}
