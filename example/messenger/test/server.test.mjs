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
    Object.assign(statuses, { "/client/js/outbox.mjs": 200, "/client/js/package.json": 404 });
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

  test("repeats the token of a sign-up only for the same secret", async (t) => {
    const { url, next } = await setUp(t);
    const signUp = (secret) => fetch(`${url}/devices/bob`, { method: "PUT", headers: { "Idempotency-Key": secret } });
    const secret = crypto.randomUUID();
    const first = signUp(secret);
    const enrolment = await next();
    const during = signUp(secret);
    enrolment.answer({ principalId: "p", token: "once" });
    for (const response of [await first, await during, await signUp(secret)]) {
      assert.deepEqual(await response.json(), { name: "bob", principalId: "p", token: "once" });
    }
    const other = signUp(crypto.randomUUID());
    (await next()).answer({ principalId: "p" });
    assert.equal((await other).status, 409);
    assert.equal((await signUp("1")).status, 400);
  });

  test("tries a sign-up again that has failed", async (t) => {
    const { url, next } = await setUp(t);
    const request = { method: "PUT", headers: { "Idempotency-Key": crypto.randomUUID() } };
    const failed = fetch(`${url}/devices/bob`, request);
    (await next()).refuse(503, "UNAVAILABLE", true);
    assert.equal((await failed).status, 503);
    const repeated = fetch(`${url}/devices/bob`, request);
    (await next()).answer({ principalId: "p", token: "once" });
    assert.equal((await (await repeated).json()).token, "once");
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
