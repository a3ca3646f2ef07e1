// Opens the built site in the Chromium on PATH. A request to another host or an error in the console fails the test.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after, before } from "node:test";
import { chromium } from "playwright-core";
import { TOOL } from "../src/folders.mjs";
import { serve } from "../src/server.mjs";

export const PHONE = { viewport: { width: 360, height: 740 } };
export const DARK = { colorScheme: "dark" };

let site, browser;

before(async () => {
  const executablePath = process.env.PATH.split(delimiter)
    .map((directory) => join(directory, "chromium"))
    .find(existsSync);
  assert.ok(executablePath, "No chromium is on PATH. Install the package chromium.");
  site = await serve(0);
  browser = await chromium.launch({
    executablePath,
    args: ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
});

after(async () => {
  await browser?.close();
  site?.server.close();
});

/** Runs the steps in a new tab. Their URLs are relative to the root of the site. */
export async function browse(options, steps) {
  const context = await browser.newContext({ baseURL: site.url, viewport: { width: 1400, height: 900 }, ...options });
  const problems = [];
  try {
    await context.route(
      (url) => !url.href.startsWith(site.url),
      (route) => {
        problems.push(`A request leaves the site: ${route.request().url()}`);
        return route.abort();
      },
    );
    context.on("weberror", (error) => problems.push(error.error().message));
    context.on("console", (message) => {
      if (message.type() === "error") problems.push(`${message.text()} (${message.location().url})`);
    });
    await steps(await context.newPage());
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
  }
}

/** Opens a page of the manual, and waits until its controls work. */
export async function open(page, path) {
  await page.goto(path);
  await page.waitForFunction(() => document.querySelector("#app").__vue_app__);
}

export function picture(page, name) {
  return page.screenshot({ path: join(TOOL, "target/pictures", `${name}.png`), animations: "disabled" });
}
