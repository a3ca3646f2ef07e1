/** Tests of pushes, against an endpoint on this machine. */
package io.restante.test.push;
