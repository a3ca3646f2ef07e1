// Serves the page and the sign-up service. Passes the page's other requests on to Restante, as a reverse proxy does.
// So the page has one origin, and Restante needs no setting for CORS.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import * as http from "node:http";
import { pipeline } from "node:stream";
import { Refusal } from "./api.mjs";
import { DOMAIN, SignUp } from "./sign-up.mjs";

const FILES = new Map([
  ["/index.html", "text/html"],
  ["/style.css", "text/css"],
  ["/page.mjs", "text/javascript"],
  ["/store.mjs", "text/javascript"],
  ["/texts.mjs", "text/javascript"],
  ["/client/js/restante-device.mjs", "text/javascript"],
  ["/client/js/outbox.mjs", "text/javascript"],
  ["/client/js/indexeddb-store.mjs", "text/javascript"],
]);

/**
 * Listens on loopback only, because sign-up needs no login.
 *
 * @param {{baseUrl: string, token: string, port: number}} options
 */
export async function serve({ baseUrl, token, port }) {
  const signUp = new SignUp(baseUrl, token);
  const server = http.createServer(async (request, response) => {
    response.setHeader("Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
    response.setHeader("Cache-Control", "no-store");
    try {
      // Another site could point its own name at this address (DNS rebinding).
      if (!/^(localhost|127\.0\.0\.1)(:\d+)?$/.test(request.headers.host ?? "")) {
        throw new Refusal(403, "Open the messenger at localhost or 127.0.0.1.");
      }
      const { pathname, search } = new URL(request.url ?? "/", "http://localhost");
      if (pathname === "/restante/v1/whoami" || pathname.startsWith(`/restante/v1/domains/${DOMAIN}/mailboxes/`)) {
        forward(request, new URL(pathname + search, baseUrl), response);
      } else if (pathname.startsWith("/devices/")) {
        sendJson(response, 200, await callSignUp(signUp, pathname.slice("/devices/".length), request));
      } else {
        await sendFile(response, pathname === "/" ? "/index.html" : pathname);
      }
    } catch (error) {
      if (error instanceof Refusal) return sendJson(response, error.status, { detail: error.message });
      console.error(error);
      sendJson(response, 500, { detail: "The messenger has failed. Its terminal shows the cause." });
    }
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return server;
}

/**
 * @param {SignUp} signUp
 * @param {string} name
 * @param {http.IncomingMessage} request
 */
function callSignUp(signUp, name, { method, headers }) {
  if (method === "PUT") return signUp.enrol(name, headers["idempotency-key"]?.toString());
  if (method === "GET") return signUp.find(name);
  if (method === "DELETE") return signUp.erase(name, headers.authorization?.replace(/^Bearer /, "") ?? "");
  throw new Refusal(405, "Use PUT, GET or DELETE.");
}

/**
 * Forwards a request with the device's own token. If one side hangs up, the other connection is closed too.
 *
 * @param {http.IncomingMessage} request
 * @param {URL} url
 * @param {http.ServerResponse} response
 */
function forward(request, url, response) {
  const headers = { ...request.headers, host: url.host };
  const upstream = http.request(url, { method: request.method, headers, timeout: 60_000 }, (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    pipeline(answer, response, () => {});
  });
  upstream.on("timeout", () => upstream.destroy());
  upstream.on("error", () => {
    if (response.headersSent) response.destroy();
    else sendJson(response, 502, { detail: "Restante does not answer." });
  });
  response.on("close", () => upstream.destroy());
  request.pipe(upstream);
}

/**
 * @param {http.ServerResponse} response
 * @param {string} path
 */
async function sendFile(response, path) {
  if (!FILES.has(path)) throw new Refusal(404, "There is no such page.");
  const directory = path.startsWith("/client/") ? "../.." : "public";
  const content = await readFile(new URL(directory + path, import.meta.url));
  response.writeHead(200, { "Content-Type": `${FILES.get(path)}; charset=utf-8` }).end(content);
}

/**
 * @param {http.ServerResponse} response
 * @param {number} status
 * @param {object} json
 */
function sendJson(response, status, json) {
  response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(json));
}
