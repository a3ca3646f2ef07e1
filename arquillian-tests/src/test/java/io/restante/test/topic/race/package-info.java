/** Tests of readers of topics whose rows are late or are being removed. */
package io.restante.test.topic.race;
