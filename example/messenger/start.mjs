// Starts the messenger beside ./mvnw -Prun or bin/restante dev. The first start does the work of an administrator: it
// creates the domain and the principal of the sign-up service. The service gets only the token of this principal.
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { api, Refusal } from "./api.mjs";
import { serve } from "./server.mjs";
import { DOMAIN, GRANTS } from "./sign-up.mjs";

const USAGE = "Usage: node example/messenger/start.mjs [--port 3000] [--data .restante]";

try {
  const { values } = parseArgs({
    options: { port: { type: "string" }, data: { type: "string" }, help: { type: "boolean" } },
  });
  const data = values.data ?? fileURLToPath(new URL("../../.restante", import.meta.url));
  console.log(values.help ? USAGE : `Open ${await start(data, Number(values.port ?? 3000))} in two tabs.`);
} catch (error) {
  console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
  process.exitCode = 1;
}

/**
 * @param {string} data the data directory of -Prun
 * @param {number} port
 */
async function start(data, port) {
  const runFile = join(data, "run.json");
  if (!existsSync(runFile)) {
    throw new Error(`Restante does not run on ${data}. Start it first, with ./mvnw -Prun or bin/restante dev.`);
  }
  const { baseUrl, adminToken } = JSON.parse(readFileSync(runFile, "utf8"));
  const tokenFile = join(data, "messenger-token");
  let token = existsSync(tokenFile) ? readFileSync(tokenFile, "utf8") : "";
  if (!token || !(await isValid(baseUrl, token))) {
    token = await createSignUpPrincipal(api(baseUrl, adminToken));
    writeFileSync(tokenFile, token, { mode: 0o600 });
  }
  const server = await serve({ baseUrl, token, port });
  return `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

/**
 * @param {string} baseUrl
 * @param {string} token
 */
async function isValid(baseUrl, token) {
  try {
    await api(baseUrl, token)("GET", "/whoami");
    return true;
  } catch (error) {
    if (error instanceof Refusal && error.status === 401) return false;
    throw error;
  }
}

/**
 * @param {ReturnType<typeof api>} admin
 * @returns {Promise<string>} its token
 */
async function createSignUpPrincipal(admin) {
  await admin("PUT", `/domains/${DOMAIN}`, {});
  const name = `messenger-sign-up-${randomUUID().slice(0, 8)}`;
  const { principalId, policyEpoch } = await admin("POST", "/principals", { name, kind: "APPLICATION" });
  await admin("PUT", `/principals/${principalId}/grants`, { grants: GRANTS }, { "If-Match": `"${policyEpoch}"` });
  return (await admin("POST", `/principals/${principalId}/tokens`, {})).token;
}
