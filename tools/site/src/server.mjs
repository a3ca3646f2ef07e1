// Serves the built site on loopback, below the base path that it was built for.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import sirv from "sirv";
import { SETTINGS, SITE } from "./folders.mjs";

/** @param {number} port 0 chooses a free port */
export async function serve(port) {
  const notFound = join(SITE, "404.html");
  if (!existsSync(notFound)) throw new Error("There is no site yet. Run tools/site/build first.");
  const { base } = JSON.parse(readFileSync(SETTINGS, "utf8"));
  const page = readFileSync(notFound);
  const files = sirv(SITE, { dev: true });

  const server = createServer((request, response) => {
    const refuse = () => void response.writeHead(404, { "Content-Type": "text/html; charset=utf-8" }).end(page);
    if (!request.url?.startsWith(base)) return refuse();
    request.url = request.url.slice(base.length - 1);
    files(request, response, refuse);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  const address = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { server, url: `http://127.0.0.1:${address.port}${base}` };
}
