/**
 * Engine layer. Principals with their tokens and grants, and the checks of requests against them.
 */
package io.restante.access.service;
