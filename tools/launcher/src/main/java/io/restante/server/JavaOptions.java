package io.restante.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Options of WildFly's JVM. */
final class JavaOptions {
  /** With this many processors, the JVM has more than six compiler threads by itself. */
  private static final int MANY_PROCESSORS = 16;

  /** The variables with options of the operator. The JVM reads the last three by itself. */
  private static final List<String> VARIABLES =
      List.of(
          "JBOSS_JAVA_SIZING",
          "RESTANTE_JAVA_OPTS",
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "_JAVA_OPTIONS");

  /** An option that chooses a collector, or a file of options that may do so. */
  private static final Pattern CHOICE =
      Pattern.compile(
          "-XX:[+-]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|-XX:(Flags|VMOptionsFile)=|(^|\\s)@");

  private JavaOptions() {}

  /**
   * Returns the option for G1, unless the operator chooses: a JVM does not start with two
   * collectors. With one processor or less than 2 GB, its default would be the serial collector.
   */
  static List<String> collector(Map<String, String> variables) {
    boolean chosen =
        VARIABLES.stream()
            .anyMatch(name -> CHOICE.matcher(variables.getOrDefault(name, "")).find());
    return chosen ? List.of() : List.of("-XX:+UseG1GC");
  }

  /**
   * Returns the options with which a node under load reaches its speed in a minute (ADR 49). More
   * compiler threads get a larger share of busy processors, and less inlining makes their work
   * shorter. With eight times the usual thresholds, the optimizing compiler leaves out the code of
   * the start and of the first logins. The size of the metaspace saves the full collections that
   * the classes would cause. Compact headers make each object smaller.
   */
  static List<String> longLived(int processors) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-XX:MetaspaceSize=256m",
                "-XX:+UseCompactObjectHeaders",
                "-XX:MaxInlineLevel=6",
                "-XX:InlineSmallCode=1000",
                "-XX:FreqInlineSize=150",
                "-XX:Tier4InvocationThreshold=40000",
                "-XX:Tier4MinInvocationThreshold=4800",
                "-XX:Tier4CompileThreshold=120000",
                "-XX:Tier4BackEdgeThreshold=320000"));
    if (processors < MANY_PROCESSORS) {
      options.add("-XX:CICompilerCount=6");
    }
    return options;
  }

  static List<String> longLived() {
    return longLived(Runtime.getRuntime().availableProcessors());
  }

  /** Returns the options of a text, in which white space separates them. */
  static List<String> words(String text) {
    return Stream.of(text.split("\\s+", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
