// Reads Markdown with the anchors of GitHub.
import GithubSlugger from "github-slugger";
import MarkdownIt from "markdown-it";

/** @typedef {MarkdownIt} Markdown */
/** @typedef {ReturnType<MarkdownIt["parse"]>[number]} Token */

/**
 * Returns the text of an inline token without its markup.
 * @param {Token} inline
 */
export function textOf(inline) {
  return (inline.children ?? [])
    .map((child) => (child.type === "softbreak" ? " " : child.type === "image" ? "" : child.content))
    .join("");
}

/**
 * Returns the links and images in the tokens, each with the attribute that holds its URL.
 * @param {Token[]} tokens
 */
export function linksOf(tokens) {
  return tokens
    .flatMap((token) => token.children ?? [])
    .filter((token) => token.type === "link_open" || token.type === "image")
    .map((token) => {
      const attribute = token.type === "image" ? "src" : "href";
      return { token, attribute, url: token.attrGet(attribute) ?? "" };
    });
}

/**
 * Returns the name that a table row defines: its first cell, if that is only code, such as an error code or a setting.
 * @param {Token[]} tokens
 * @param {number} index of any token
 */
export function nameDefinedAt(tokens, index) {
  if (tokens[index].type !== "tr_open" || tokens[index + 1].type !== "td_open") return undefined;
  const cell = tokens[index + 2].children ?? [];
  return cell.length === 1 && cell[0].type === "code_inline" ? cell[0].content : undefined;
}

/**
 * A plugin that gives each heading the anchor that GitHub gives it. Rows that define a name get one for the search.
 * @param {MarkdownIt} markdown
 */
export function anchors(markdown) {
  markdown.core.ruler.push("github_anchors", ({ tokens }) => {
    const slugger = new GithubSlugger();
    tokens.forEach((token, index) => {
      const name = nameDefinedAt(tokens, index);
      if (name) token.attrSet("id", slugger.slug(`row--${name}`));
      if (token.type === "heading_open") token.attrSet("id", slugger.slug(textOf(tokens[index + 1])));
    });
  });
}

const parser = new MarkdownIt().use(anchors);

export const { escapeHtml } = parser.utils;

/** @param {string} text */
export function parse(text) {
  return parser.parse(text, {});
}
