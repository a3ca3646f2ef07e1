// Shows the OpenAPI document of this server with Swagger UI.

/** @typedef {{headers: Record<string, string>}} ViewerRequest */
/** @typedef {{getIn: (path: string[]) => string}} ViewerOperation */

/** The requests of the page's steps come first in their groups. */
const FIRST_STEPS = ["putMailbox", "submitEnvelope", "pullEnvelopes", "acknowledgeEnvelopes"];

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
  operationsSorter: (/** @type {ViewerOperation} */ a, /** @type {ViewerOperation} */ b) => rank(a) - rank(b),
  requestInterceptor: withoutRepeatedScheme,
});

/** @param {ViewerOperation} operation */
function rank(operation) {
  const step = FIRST_STEPS.indexOf(operation.getIn(["operation", "operationId"]));
  return step < 0 ? FIRST_STEPS.length : step;
}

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
