/** Tests of topics with CloudEvents. */
package io.restante.test.topic.cloudevents;
