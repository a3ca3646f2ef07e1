/**
 * The forms of a payload: JSON, text and bytes. Uses only the packages of errors and identifiers.
 */
package io.restante.content;
