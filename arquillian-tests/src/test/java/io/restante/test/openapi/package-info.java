/** The OpenAPI document: real requests and answers match it, and generators make clients of it. */
package io.restante.test.openapi;
