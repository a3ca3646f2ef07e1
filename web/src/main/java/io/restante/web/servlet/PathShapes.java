package io.restante.web.servlet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reduces paths to what decides their route. A segment that no template has can only be the value
 * of a parameter. So all paths that differ only in such segments have the same route.
 */
final class PathShapes {
  private static final Pattern PARAMETER = Pattern.compile("\\{\\w+}");

  /** No segment has a slash. */
  private static final String ANY = "/";

  private final Set<String> words = new HashSet<>(Set.of(""));

  /**
   * @throws IllegalArgumentException if a parameter has a pattern, or is only a part of a segment
   */
  PathShapes(Collection<String> templates) {
    for (String template : templates) {
      for (String segment : segments(template)) {
        if (!segment.contains("{")) {
          words.add(segment);
        } else if (!PARAMETER.matcher(segment).matches()) {
          throw new IllegalArgumentException("A parameter must be a whole segment: " + template);
        }
      }
    }
  }

  static String[] segments(String path) {
    return path.split("/", -1);
  }

  List<String> shape(String[] segments) {
    List<String> shape = new ArrayList<>(segments.length);
    for (String segment : segments) {
      shape.add(words.contains(segment) ? segment : ANY);
    }
    return shape;
  }

  /** Returns the name of each parameter of a template, by the index of its segment. */
  static Map<Integer, String> parameters(String template) {
    Map<Integer, String> names = new TreeMap<>();
    String[] segments = segments(template);
    for (int i = 0; i < segments.length; i++) {
      if (segments[i].startsWith("{")) {
        names.put(i, segments[i].substring(1, segments[i].length() - 1));
      }
    }
    return names;
  }
}
