import assert from "node:assert/strict";
import { once } from "node:events";
import { get } from "node:http";
import { describe, test } from "node:test";
import { startMock } from "../../../client/js/test/mock.mjs";
import { serve } from "../server.mjs";

async function setUp(t) {
  const { baseUrl, next } = await startMock(t);
  const server = await serve({ baseUrl, token: "service", port: 0 });
  t.after(() => server.close().closeAllConnections());
  assert.equal(server.address().address, "127.0.0.1");
  return { next, url: `http://127.0.0.1:${server.address().port}` };
}

describe("the messenger's server", { timeout: 120_000 }, () => {
  test("serves only its page, valid names and the routes of its mailboxes", async (t) => {
    const { url } = await setUp(t);
    const statuses = { "/": 200, "/start.mjs": 404, "/restante/v1/principals": 404, "/devices/a/b": 400 };
    for (const [path, status] of Object.entries(statuses)) assert.equal((await fetch(url + path)).status, status, path);
    const [response] = await once(get(url, { headers: { Host: "other.invalid" } }), "response");
    assert.equal(response.resume().statusCode, 403);
  });

  test("forwards a stream without its own token, and closes it when the page hangs up", async (t) => {
    const { url, next } = await setUp(t);
    const page = fetch(`${url}/restante/v1/domains/messenger/mailboxes/bob/events`);
    const stream = (await next()).stream();
    assert.equal(stream.token, undefined);
    await (await page).body.cancel();
    await stream.closed;
  });

  test("lets no device erase another one", async (t) => {
    const { url, next } = await setUp(t);
    const erasure = fetch(`${url}/devices/bob`, { method: "DELETE", headers: { Authorization: "Bearer of-alice" } });
    (await next()).answer({ principalId: "alice" });
    (await next()).answer({ principalId: "bob" });
    assert.equal((await erasure).status, 403);
  });

  test("does not take the 404 of a starting server for a missing device", async (t) => {
    const { url, next } = await setUp(t);
    const lookup = fetch(`${url}/devices/bob`);
    (await next()).response.writeHead(404).end("<h1>Not found</h1>");
    assert.equal((await lookup).status, 503);
  });
});
