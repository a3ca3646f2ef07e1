package io.restante.test.route;

/**
 * A valid request for a route, with the placeholders of {@link ApiCalls}.
 *
 * @param body null if the request has none
 */
record Sample(String method, String template, String capability, String body) {
  Route route() {
    return new Route(method, template);
  }
}
