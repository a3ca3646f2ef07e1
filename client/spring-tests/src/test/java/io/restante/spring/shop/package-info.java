/** A Spring Boot application with the examples of the README. */
package io.restante.spring.shop;
