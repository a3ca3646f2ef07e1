/** A refusal, with the HTTP status that the browser gets. */
export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {string} detail
   */
  constructor(status, detail) {
    super(detail);
    this.status = status;
  }
}

/**
 * Returns a function that calls Restante's REST API with a token, and returns the JSON of a successful response.
 *
 * @param {string} baseUrl
 * @param {string} token
 * @returns {(method: string, path: string, json?: object, headers?: Record<string, string>) => Promise<any>}
 */
export function api(baseUrl, token) {
  return async (method, path, json, headers) => {
    const response = await fetch(baseUrl + path, {
      method,
      headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json", ...headers },
      body: json && JSON.stringify(json),
      signal: AbortSignal.timeout(30_000),
    }).catch(() => undefined);
    if (response?.ok) return JSON.parse((await response.text()) || "{}");
    const problem = await response?.json().catch(() => undefined);
    // A server that starts or stops can answer 404. That must not look like a device that does not exist.
    if (!problem?.code) throw new Refusal(503, `Restante does not answer at ${baseUrl}. Try again when it runs.`);
    throw new Refusal(problem.status, problem.detail);
  };
}
