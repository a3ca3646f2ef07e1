// Adds the Javadoc of a release to the site.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { STATIC } from "./folders.mjs";
import { writePage } from "./pages.mjs";

const JARS = "maven/io/restante/*/*/*-javadoc.jar";

/** @param {string} release the folder of a release */
export function addJavadoc(release) {
  const jars = globSync(JARS, { cwd: release, absolute: true }).sort();
  if (jars.length === 0) {
    throw new Error(`${release} has no ${JARS}. Name the folder that "./mvnw -Prelease" builds.`);
  }
  const rows = jars.flatMap((jar) => {
    const [artifact, version] = jar.split("/").slice(-3);
    const folder = join(STATIC, "javadoc", artifact);
    mkdirSync(folder, { recursive: true });
    execFileSync("jar", ["--extract", "--file", jar], { cwd: folder });
    // The jar of an artifact without public classes has no pages.
    if (!existsSync(join(folder, "index.html"))) return [];
    removeMissingFonts(folder);
    return [`| [\`${artifact}\`](static:javadoc/${artifact}/index.html) | ${version} |`];
  });
  const head = "# Javadoc\n\nThese artifacts have the group `io.restante`.\n\n| artifact | version |\n|---|---|";
  writePage("javadoc.md", { origin: ".", search: false }, [head, ...rows, ""].join("\n"));
}

/**
 * Removes the import of fonts that OpenJDK's Javadoc names but does not have. Each page would get a 404 for it.
 * @param {string} folder
 */
function removeMissingFonts(folder) {
  const stylesheet = join(folder, "resource-files/stylesheet.css");
  const fonts = "fonts/dejavu.css";
  if (existsSync(stylesheet) && !existsSync(join(folder, "resource-files", fonts))) {
    writeFileSync(stylesheet, readFileSync(stylesheet, "utf8").replace(`@import url('${fonts}');`, ""));
  }
}
