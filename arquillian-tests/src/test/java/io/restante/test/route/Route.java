package io.restante.test.route;

import java.util.Map;

/**
 * A route of the API.
 *
 * @param template the whole path, such as {@code /restante/v1/domains/{domain}}
 */
public record Route(String method, String template) implements Comparable<Route> {

  private static final String API = "/restante/v1";

  /** Returns true if the route is one of the two for the sign-in to the console. */
  public boolean isOfSignIn() {
    return template.startsWith(API + "/operator");
  }

  /** Returns true if the route needs a token. Only the health and the sign-in do not. */
  public boolean isOfApi() {
    return template.startsWith(API + "/") && !isOfSignIn();
  }

  /** Returns true if the route may change data. */
  public boolean isWrite() {
    return !method.equals("GET") && !isOfSignIn();
  }

  /** Returns true if the route is for a mailbox. */
  public boolean isOfMailbox() {
    return template.contains("{mailbox}");
  }

  /** Returns the path below {@code /restante/v1}, with the parameters filled in. */
  public String path(Map<String, String> parameters) {
    return fill(template.substring(API.length()), parameters);
  }

  /** Returns the text with each {@code {name}} replaced by the parameter. */
  public static String fill(String text, Map<String, String> parameters) {
    String filled = text;
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      filled = filled.replace("{" + parameter.getKey() + "}", parameter.getValue());
    }
    return filled;
  }

  @Override
  public int compareTo(Route other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return method + " " + template;
  }
}
