/** Tests of replace keys: last value and debounce. */
package io.restante.test.replace;
