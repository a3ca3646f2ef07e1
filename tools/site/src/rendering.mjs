// Makes VitePress show pages that were written for GitHub.
import { posix } from "node:path";
import { picturesOf } from "./diagrams.mjs";
import { copyOf, kindOf, pageOf, resolve } from "./links.mjs";
import { linksOf } from "./markdown.mjs";

/**
 * A plugin for the Markdown renderer of VitePress.
 * @param {import("./markdown.mjs").Markdown} markdown
 * @param {string} base the path below which the site is served
 */
export function rendering(markdown, base) {
  // These rules would give a meaning to text such as ":)", "<<<" or "[[toc]]".
  markdown.disable(["emoji", "snippet", "toc"]);

  markdown.core.ruler.push("site_links", ({ tokens, env }) => {
    for (const link of linksOf(tokens)) rewrite(link, env.frontmatter?.origin, base);
  });

  const fence = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const pictures = picturesOf(tokens[index]).map(
      ({ name, path }) =>
        `<a class="diagram ${name}-only" href="${base}static/${path}" target="_self">` +
        `<img src="/static/${path}" alt="Diagram. Open it to see its full size."></a>`,
    );
    return pictures.join("") || (fence?.(tokens, index, ...rest) ?? "");
  };

  // Without v-pre, Vue would evaluate text such as {{x}}.
  const render = markdown.render.bind(markdown);
  markdown.render = (text, env) => `<div v-pre>${render(text, env)}</div>`;
}

/**
 * Points a link to its place in the site. Generated pages write `static:PATH` for a file below `static/`.
 * @param {ReturnType<typeof linksOf>[number]} link
 * @param {string} origin the path of the page in the repository
 * @param {string} base
 */
function rewrite({ token, attribute, url }, origin, base) {
  const openFile = (/** @type {string} */ path) => {
    token.attrSet("href", posix.join(base, "static", path));
    // With a target, the browser follows the link. Otherwise VitePress would look for a page.
    token.attrSet("target", "_self");
  };
  if (url.startsWith("static:")) return openFile(url.slice("static:".length));
  const target = url.startsWith("#") ? undefined : resolve(origin, url);
  if (!target) return;
  const { path, anchor } = target;
  if (token.type === "image") token.attrSet(attribute, encodeURI(`/static/${copyOf(path)}`));
  else if (kindOf(path) === "binary") openFile(encodeURI(copyOf(path)));
  else token.attrSet(attribute, encodeURI(`/${pageOf(path)}${anchor && "#"}${anchor}`));
}
