// Builds the site. The links are checked first, because the other steps take minutes.
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { drawDiagrams } from "./diagrams.mjs";
import { REPOSITORY, SETTINGS, SITE, SOURCE, STATIC, TOOL } from "./folders.mjs";
import { addJavadoc } from "./javadoc.mjs";
import { brokenLinks, readManual } from "./manual.mjs";
import { writePages } from "./pages.mjs";
import { sidebarOf } from "./sidebar.mjs";

const USAGE = "Usage: tools/site/build [--release DIR] [--base /PATH/]";
const VIEWER = ["swagger-ui.css", "swagger-ui-bundle.js", "swagger-ui-bundle.js.LICENSE.txt", "LICENSE", "NOTICE"];

async function build() {
  const { values } = parseArgs({
    options: { release: { type: "string" }, base: { type: "string" }, help: { type: "boolean" } },
  });
  const { release, base = "/", help } = values;
  if (help) return console.log(USAGE);
  if (!/^\/([\w~-][\w.~-]*\/)*$/.test(base)) {
    throw new Error(`The base "${base}" must be a path that begins and ends with a slash, such as /manual/.`);
  }

  const manual = readManual();
  const broken = brokenLinks(manual);
  if (broken.length > 0) throw new Error(broken.join("\n"));

  rmSync(SOURCE, { recursive: true, force: true });
  writePages(manual);
  await drawDiagrams(manual);
  addJavadoc(release ?? buildRelease());
  copyStaticFiles();
  writeFileSync(SETTINGS, JSON.stringify({ base, sidebar: sidebarOf(manual) }));
  execFileSync(join(TOOL, "node_modules/.bin/vitepress"), ["build"], { cwd: TOOL, stdio: "inherit" });
  console.log(`The site is in ${SITE}. To read it, run tools/site/preview.`);
}

/** Builds the files of a release, and returns their folder. */
function buildRelease() {
  execFileSync("./mvnw", ["-Prelease"], { cwd: REPOSITORY, stdio: "inherit" });
  const version = readFileSync(join(REPOSITORY, "pom.xml"), "utf8").match(/<version>(.+?)</)?.[1];
  return join(REPOSITORY, `release/target/restante-${version}`);
}

/** Copies the styles, the logo, and the API reference with its viewer. */
function copyStaticFiles() {
  cpSync(join(TOOL, "static"), STATIC, { recursive: true });
  cpSync(join(REPOSITORY, "console/src/main/webapp/logo.svg"), join(STATIC, "logo.svg"));
  cpSync(join(REPOSITORY, "arquillian-tests/src/test/resources/openapi.json"), join(STATIC, "api/openapi.json"));
  for (const file of VIEWER) {
    cpSync(join(TOOL, "node_modules/swagger-ui-dist", file), join(STATIC, "api/viewer", file));
  }
}

await build().catch((error) => {
  console.error(error.code?.startsWith("ERR_PARSE_ARGS") ? `${error.message}\n${USAGE}` : error.message);
  process.exitCode = 1;
});
