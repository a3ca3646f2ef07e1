/** Tests of the event streams of topics. */
package io.restante.test.topic.stream;
