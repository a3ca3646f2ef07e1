// Runs "build" in small repositories.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { createMarkdownRenderer } from "vitepress";
import config from "../.vitepress/config.mjs";
import { TOOL } from "../src/folders.mjs";

/** Runs the build in a new repository with these files, and returns the lines of its error. */
function failureOf(files, ...options) {
  const repository = mkdtempSync(join(tmpdir(), "site-"));
  try {
    const tool = join(repository, "tools/site");
    for (const name of ["build", "src"]) cpSync(join(TOOL, name), join(tool, name), { recursive: true });
    for (const name of ["node_modules", "package-lock.json"]) symlinkSync(join(TOOL, name), join(tool, name));
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(repository, path)), { recursive: true });
      writeFileSync(join(repository, path), text, { mode: 0o755 });
    }
    const { status, stderr } = spawnSync(join(tool, "build"), options, { cwd: repository, encoding: "utf8" });
    assert.equal(status, 1, stderr);
    return stderr.replaceAll(repository, "REPOSITORY").trim().split("\n");
  } finally {
    rmSync(repository, { recursive: true });
  }
}

test("a broken link fails the build, which names the page and the link", () => {
  const errors = failureOf({
    "README.md": `# Start
[good](docs/a.md#get-queuesqueue-or-x_y) [second](docs/a.md#twice-1) [file](run.sh) [folder](docs/) [linked](example)
[page](docs/none.md) [file](none.sh) ![image](none.png) [anchor](docs/a.md#none) [here](#none) [outside](..)
![badge](//host.invalid/badge.svg) \`[code](none.md)\``,
    "docs/a.md": "# GET /queues/{queue}, or `x_y`\n## Twice\n## Twice",
    "example/README.md": "# Example\n[up](../none.md)",
    "run.sh": "",
  });

  assert.deepEqual(errors, [
    'README.md: the link "docs/none.md" is broken: the repository has no docs/none.md.',
    'README.md: the link "none.sh" is broken: the repository has no none.sh.',
    'README.md: the link "none.png" is broken: the repository has no none.png.',
    'README.md: the link "docs/a.md#none" is broken: docs/a.md has no heading with this anchor.',
    'README.md: the link "#none" is broken: README.md has no heading with this anchor.',
    'README.md: the link ".." is broken: the repository has no ...',
    'README.md: the link "//host.invalid/badge.svg" is broken: an image must be in the repository.',
    'example/README.md: the link "../none.md" is broken: the repository has no none.md.',
  ]);
});

test("a wrong diagram fails the build, which names the page and the line", () => {
  const [error] = failureOf({ "README.md": "# Start\n\n```mermaid\nno diagram\n```" });
  assert.match(error, /^README\.md: the diagram in line 3 is wrong/);
});

test("without --release, the build runs Maven and looks for Javadoc in the folder of this version", () => {
  const errors = failureOf({ mvnw: '#!/bin/sh\necho "mvnw $*" >&2', "pom.xml": "<version>1.2.3</version>" });
  assert.equal(errors[0], "mvnw -Prelease");
  assert.match(errors[1], /^REPOSITORY\/release\/target\/restante-1\.2\.3 has no .*-javadoc\.jar/);
});

test("a base without its slashes is refused", () => {
  assert.match(failureOf({}, "--base", "manual")[0], /begins and ends with a slash/);
});

test("text that has a meaning for VitePress or Vue stays text", async () => {
  const markdown = await createMarkdownRenderer(TOOL, { ...config.markdown, highlight: () => "" });
  assert.equal(
    markdown.render("<version> {{x}} :) {.y}", {}),
    "<div v-pre><p>&lt;version&gt; {{x}} :) {.y}</p>\n</div>",
  );
});
