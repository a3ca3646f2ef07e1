// The places that the build reads and writes.
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const TOOL = fileURLToPath(new URL("..", import.meta.url));
export const REPOSITORY = join(TOOL, "../..");

/** The input of VitePress: copies of the pages, and generated pages. */
export const SOURCE = join(TOOL, "target/source");
/** Files that VitePress copies unchanged to `static/` of the site. */
export const STATIC = join(SOURCE, "public/static");
/** The base path and the sidebar, for VitePress and the preview. */
export const SETTINGS = join(TOOL, "target/settings.json");
export const SITE = join(TOOL, "target/site");
