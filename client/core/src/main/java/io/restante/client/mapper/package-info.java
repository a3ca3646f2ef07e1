/** Payloads as objects of the application. */
package io.restante.client.mapper;
