/**
 * Input in the forms that real clients send: each is read as the clean form, or refused with its
 * cause.
 */
package io.restante.test.input;
