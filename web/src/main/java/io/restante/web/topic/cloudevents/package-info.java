/**
 * Converts between CloudEvents 1.0 and the events of topics. Uses the json and request packages.
 */
package io.restante.web.topic.cloudevents;
