// Uses the package in the working directory, an empty project into which ReleaseFilesIT has installed the tarball.
// The variables BASE and ADMIN_TOKEN lead to a real server.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { createServer } from "vite";
import { api } from "../../../example/messenger/api.mjs";

const { BASE, ADMIN_TOKEN } = process.env;
const source = fileURLToPath(new URL("..", import.meta.url));
const guide = readFileSync(join(source, "../../docs/guides/devices.md"), "utf8");
const program = /```js\n(.*?)```/s.exec(guide)[1].replace(/from ".*"/, 'from "restante-device"');

const run = (command, options, settings = {}) =>
  execFileSync(command, options, { encoding: "utf8", timeout: 120_000, ...settings });

function checkTypes(file) {
  const options = [file, "--noEmit", "--strict", "--target", "es2022", "--module", "nodenext"];
  return run(join(source, "node_modules/.bin/tsc"), options);
}

/** Each run of the program has its own devices, so that it cannot get the envelope of another run. */
async function enrolDevices(domain) {
  const admin = api(BASE, ADMIN_TOKEN);
  await admin("PUT", `/domains/${domain}`, {});
  const enrol = async (name) =>
    (await admin("PUT", `/domains/${domain}/devices/${name}`, { submitTo: ["*"], issueToken: true })).token;
  writeFileSync(`${domain}.mjs`, program.replace('"main"', `"${domain}"`));
  return { ANN: await enrol("ann"), BEN: await enrol("ben") };
}

test("the types are those of the source", () => {
  run("npm", ["run", "types", "--", "--outDir", join(process.cwd(), "types")], { cwd: source });

  const read = (directory) => readdirSync(directory).map((name) => [name, readFileSync(join(directory, name), "utf8")]);
  assert.deepEqual(read("node_modules/restante-device/types"), read("types"), 'Run "npm run types" in client/js.');
});

test("TypeScript accepts the program of the guide, and refuses a wrong call", () => {
  const declaration = 'declare const process: { env: Record<"BASE" | "ANN" | "BEN", string> };';
  writeFileSync("typed.mts", `${declaration}\n${program}\n// @ts-expect-error\nawait ann.submit(17, "Hello");\n`);

  assert.equal(checkTypes("typed.mts"), "");
});

test("the outbox of the README sends its report, and TypeScript accepts it", async () => {
  const tokens = await enrolDevices("outbox");
  const example = /## The outbox.*?```js\n(.*?)```/s.exec(readFileSync(join(source, "README.md"), "utf8"))[1];
  writeFileSync("outbox.mjs", example.replace('"main"', '"outbox"'));
  const declaration = 'declare const process: { env: Record<"BASE" | "ANN", string> };';
  const inBrowser = 'import { IndexedDbStore } from "restante-device/indexeddb-store";';
  writeFileSync("typed.mts", `${declaration}\n${inBrowser}\n${example}\nnew Outbox(ann, new IndexedDbStore("a"));\n`);

  assert.equal(run(process.execPath, ["outbox.mjs"], { env: { BASE, ...tokens } }), "1 sent, 0 waiting\n");
  assert.equal(checkTypes("typed.mts"), "");
});

test("the program of the guide runs in Node.js", async () => {
  const tokens = await enrolDevices("node");

  assert.equal(run(process.execPath, ["node.mjs"], { env: { BASE, ...tokens } }), "Hello, Ben\n");
});

test("the program of the guide runs through Vite in Chromium", async (t) => {
  const tokens = await enrolDevices("vite");
  writeFileSync("index.html", '<link rel="icon" href="data:,"><script type="module" src="vite.mjs"></script>');
  const vite = await createServer({
    define: { "process.env": { BASE: "/restante/v1", ...tokens } },
    server: { host: "127.0.0.1", port: 0, proxy: { "/restante": new URL(BASE).origin } },
  });
  t.after(() => vite.close());
  await vite.listen();
  const browser = await chromium.launch({ executablePath: run("sh", ["-c", "command -v chromium"]).trim() });
  t.after(() => browser.close());
  const page = await browser.newPage();
  const output = page.waitForEvent("console", {
    predicate: (message) => !message.text().startsWith("[vite]"),
    timeout: 120_000,
  });

  await page.goto(vite.resolvedUrls.local[0]);

  assert.equal((await output).text(), "Hello, Ben");
});
