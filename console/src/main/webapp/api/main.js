// Shows the OpenAPI document of this server with Swagger UI.

/** @typedef {{headers: Record<string, string>}} ViewerRequest */

const { SwaggerUIBundle } = /** @type {Window & {SwaggerUIBundle?: (options: object) => unknown}} */ (window);

document.documentElement.classList.toggle("dark-mode", matchMedia("(prefers-color-scheme: dark)").matches);

SwaggerUIBundle?.({
  dom_id: "#viewer",
  url: new URL("../../openapi", location.href).pathname + "?format=JSON",
  deepLinking: true,
  docExpansion: "none",
  defaultModelsExpandDepth: -1,
  tryItOutEnabled: true,
  persistAuthorization: false,
  // Otherwise a link could name another document, which would get the token.
  queryConfigEnabled: false,
  // The default validator is on another host.
  validatorUrl: null,
  requestInterceptor: withoutRepeatedScheme,
});

/**
 * Users often copy the whole header into the field of the token.
 *
 * @param {ViewerRequest} request
 */
function withoutRepeatedScheme(request) {
  const { headers } = request;
  if (headers.Authorization) {
    headers.Authorization = headers.Authorization.replace(/^Bearer\s+(Authorization:\s*)?(Bearer\s+)?/i, "Bearer ");
  }
  return request;
}

export {};
