/** The only file that calls the server. */

import { fill } from "./html.js";
import { Signal } from "./signal.js";
import { T } from "./text.js";
/** @import { Call, Item } from "./types.js" */

/** The address is relative, so that a proxy may use another path. */
const BASE = new URL("../v1", document.baseURI).href;
const TIMEOUT_MILLIS = 60_000;

let token = "";

/** Has the last refusal of the token. */
export const refusedToken = new Signal(/** @type {Problem | undefined} */ (undefined));

/** True if the last request that has ended got no answer. */
export const serverIsSilent = new Signal(false);

/** A refusal of the server, or a request without an answer. */
export class Problem extends Error {
  /** @param {Item} document a problem document */
  constructor(document) {
    super(String(document.detail));
    /** @type {string} */
    this.code = document.code;
    /** @type {string | undefined} */
    this.requestId = document.requestId;
  }

  /** @param {unknown} failure */
  static of(failure) {
    return failure instanceof Problem ? failure : new Problem({ code: "PAGE", detail: String(failure) });
  }
}

/** @param {string} value */
export function setToken(value) {
  token = value;
}

/**
 * Sends a request, and returns the body of its answer as text.
 *
 * @param {Call} call
 * @throws {Problem}
 */
export async function sendForText(call) {
  const url = urlOf(call);
  // A browser would resolve such a path, and so send the request to another resource.
  if (new URL(url).pathname !== url.split("?")[0].replace(/^\w+:\/\/[^/]*/, "") || /\/(\/|$)/.test(pathOf(call))) {
    throw new Problem({ code: "PAGE", detail: fill(T.noSuchPath, { path: pathOf(call) }) });
  }
  let response, text;
  try {
    response = await fetch(url, {
      method: call.method,
      headers: { ...headersOf(call), ...(token && { Authorization: `Bearer ${token}` }) },
      body: call.body === undefined ? undefined : bodyOf(call),
      cache: "no-store",
      credentials: "same-origin",
      signal: AbortSignal.timeout(TIMEOUT_MILLIS),
    });
    text = await response.text();
  } catch {
    serverIsSilent.set(true);
    throw new Problem({ code: "NO_ANSWER", detail: T.noAnswer });
  }
  if (serverIsSilent.value) serverIsSilent.set(false);
  if (response.ok) return text;
  const problem = new Problem(
    response.headers.get("Content-Type")?.includes("problem+json")
      ? JSON.parse(text)
      : { code: "NO_ANSWER", detail: fill(T.strangeAnswer, { status: response.status }) },
  );
  if (problem.code === "UNAUTHENTICATED" && token) refusedToken.set(problem);
  throw problem;
}

/**
 * Sends a request, and returns its answer. An answer without a body is an empty object.
 *
 * @param {Call} call
 * @returns {Promise<Item>}
 * @throws {Problem}
 */
export async function send(call) {
  return JSON.parse((await sendForText(call)) || "{}");
}

/**
 * Returns a command for a POSIX shell that sends the request. It reads the token from a variable.
 *
 * @param {Call} call
 */
export function curl(call) {
  const parts = [
    `curl${call.method === "GET" ? "" : ` -X ${call.method}`} ${quoted(urlOf(call))}`,
    '-H "Authorization: Bearer $TOKEN"',
    ...Object.entries(headersOf(call)).map(([name, value]) => `-H ${quoted(`${name}: ${value}`)}`),
    ...(call.body === undefined ? [] : [`-d ${quoted(bodyOf(call))}`]),
  ];
  return parts.join(" \\\n  ");
}

/**
 * Returns a request that is refused if its resource is no longer as it was seen.
 *
 * @param {Call} call
 * @param {Item | null} [seen] null for a resource that must not exist
 * @returns {Call}
 */
export function ifUnchanged(call, seen) {
  const condition = seen === null ? { "If-None-Match": "*" } : seen?.etag && { "If-Match": `"${seen.etag}"` };
  return condition ? { ...call, headers: { ...call.headers, ...condition } } : call;
}

/**
 * Returns a path with a query. Leaves out parameters without a value.
 *
 * @param {string} path
 * @param {Item} parameters
 */
export function withQuery(path, parameters) {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined && value !== null && value !== "")
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return query.length === 0 ? path : `${path}${path.includes("?") ? "&" : "?"}${query.join("&")}`;
}

/** @param {Call} call */
function pathOf(call) {
  return call.path.split("?")[0];
}

/**
 * Browsers resolve the valid ids `.` and `..` in a path. The API also takes them with a space before them.
 *
 * @param {Call} call
 */
function urlOf(call) {
  const path = pathOf(call);
  return BASE + path.replace(/\/(\.\.?)(?=\/|$)/g, "/%20$1") + call.path.slice(path.length);
}

/** @param {Call} call */
function headersOf(call) {
  return { ...(call.body !== undefined && { "Content-Type": "application/json" }), ...call.headers };
}

/**
 * A text is JSON already. So the numbers that an operator has typed keep all their digits.
 *
 * @param {Call} call
 */
function bodyOf(call) {
  return typeof call.body === "string" ? call.body : JSON.stringify(call.body);
}

/** @param {string} text */
function quoted(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
