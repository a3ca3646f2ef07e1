// Writes the pages for VitePress: those of the manual, and one for each linked text file and directory.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, extname, join } from "node:path";
import { REPOSITORY, SOURCE, STATIC } from "./folders.mjs";
import { copyOf, kindOf, pageOf } from "./links.mjs";
import { entriesOf } from "./manual.mjs";

/** The extensions of files that are highlighted. */
const LANGUAGES = /^(java|js|json|mjs|properties|py|sh|sql|toml|ts|xml|yaml|yml)$/;

/** @param {import("./manual.mjs").Manual} manual */
export function writePages({ pages, files }) {
  for (const path of pages.keys()) {
    writePage(pageOf(path), { origin: path }, readFileSync(join(REPOSITORY, path), "utf8"));
  }
  for (const path of files) {
    const kind = kindOf(path);
    if (kind !== "directory") cpSync(join(REPOSITORY, path), join(STATIC, copyOf(path)), { dereference: true });
    if (kind === "binary") continue;
    const body = kind === "directory" ? listing(path) : code(path);
    const settings = { origin: path, search: false, aside: false };
    writePage(pageOf(path), settings, `# \`${path.split("/").at(-1)}\`\n\n${body}\n`);
  }
}

/**
 * @param {string} page the path in the site
 * @param {{ origin: string, search?: boolean }} settings the front matter. `origin` is the path in the repository
 * @param {string} text
 */
export function writePage(page, settings, text) {
  mkdirSync(dirname(join(SOURCE, page)), { recursive: true });
  writeFileSync(join(SOURCE, page), `---\n${JSON.stringify(settings)}\n---\n${text}`);
}

/** @param {string} directory */
function listing(directory) {
  const entries = entriesOf(directory).map((name) => `- [\`${name}\`](</${directory}/${name}>)`);
  return `The directory \`${directory}\` of the repository has:\n\n${entries.join("\n")}`;
}

/** @param {string} path */
function code(path) {
  const text = readFileSync(join(REPOSITORY, path), "utf8").trimEnd();
  const language = extname(path).slice(1).match(LANGUAGES)?.[0] ?? "text";
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const origin = `This is \`${path}\` of the repository. [Get the plain file](<static:${copyOf(path)}>).`;
  return `${origin}\n\n${fence}${language}\n${text}\n${fence}`;
}
