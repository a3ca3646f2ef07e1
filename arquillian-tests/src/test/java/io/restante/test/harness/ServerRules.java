package io.restante.test.harness;

import io.restante.server.Ports;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.byteman.agent.Main;
import org.jboss.byteman.agent.submit.ScriptText;
import org.jboss.byteman.agent.submit.Submit;

/**
 * The Byteman rules of {@link FaultServer}. A rule runs an action at a chosen place in the code of
 * the server. The rules end with the JVM of the server.
 */
public final class ServerRules {

  private final int port = Ports.free();
  private final Submit submit = new Submit("localhost", port);
  private final AtomicInteger count = new AtomicInteger();
  private RuleVerifier verifier;

  ServerRules() {}

  /** Returns the environment variables that make the server accept rules. */
  Map<String, String> environment() {
    String jar = Main.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    return Map.of(
        "JDK_JAVA_OPTIONS",
        "\"-javaagent:%s=listener:true,port:%d,boot:%s\"".formatted(jar, port, jar));
  }

  /**
   * Returns a new number for the names of counters and flags, which outlive the rules that use
   * them.
   */
  public int nextNumber() {
    return count.incrementAndGet();
  }

  /** Adds rules to the current ones. Fails if {@link RuleVerifier} refuses a rule. */
  public void add(String rules) {
    verify(rules);
    ScriptText script = new ScriptText("rules " + nextNumber(), rules);
    String answer;
    try {
      answer = submit.addScripts(List.of(script));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    if (answer.contains("ERROR") || answer.contains("exception")) {
      throw new IllegalStateException(answer);
    }
  }

  private synchronized void verify(String rules) {
    if (verifier == null) {
      // The modules of WildFly are complete only after the first start of a server.
      verifier = RuleVerifier.ofServer();
    }
    verifier.verify(rules);
  }

  /** Removes all rules. */
  public void removeAll() {
    try {
      // Byteman fails if there are no rules to delete.
      if (!submit.getAllScripts().isEmpty()) {
        submit.deleteAllRules();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
