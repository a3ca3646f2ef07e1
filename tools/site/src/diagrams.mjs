// Draws the Mermaid diagrams during the build, so that a page needs no script for them.
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import mermaid from "mermaid";
import { STATIC } from "./folders.mjs";

/** Mermaid's theme for each theme of the site. */
const THEMES = /** @type {const} */ ({ light: "neutral", dark: "dark" });
/** The usual width of the text of a page, in pixels. */
const WIDTH = 800;

/**
 * Returns the pictures of a token, with their paths below `static/`. Only a diagram has pictures.
 * @param {import("./markdown.mjs").Token} token
 */
export function picturesOf(token) {
  if (token.type !== "fence" || token.info.trim() !== "mermaid") return [];
  const hash = createHash("sha256").update(token.content).digest("hex").slice(0, 12);
  return Object.entries(THEMES).map(([name, theme]) => ({ name, theme, path: `diagrams/${hash}-${name}.svg` }));
}

/** @param {import("./manual.mjs").Manual} manual */
export async function drawDiagrams({ pages }) {
  for (const [page, { tokens }] of pages) {
    for (const token of tokens) {
      for (const { theme, path } of picturesOf(token)) {
        const { svg } = await mermaid
          .render("diagram", token.content, { config: { theme }, availableWidth: WIDTH })
          .catch((error) => {
            throw new Error(`${page}: the diagram in line ${(token.map?.[0] ?? 0) + 1} is wrong: ${error.message}`);
          });
        // Without a width of its own, a small diagram would be stretched to the width of the page.
        const sized = svg.replace(/(viewBox="\S+ \S+ (\S+) \S+") width="100%"/, '$1 width="$2"');
        mkdirSync(dirname(join(STATIC, path)), { recursive: true });
        writeFileSync(join(STATIC, path), sized);
      }
    }
  }
}
