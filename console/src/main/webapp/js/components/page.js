import { useEffect, useState } from "preact/hooks";
import { pageLink } from "../address.js";
import { pathsOfPage, updatedAt } from "../data.js";
import { html, rich } from "../html.js";
import { T } from "../text.js";
import { Actions } from "./actions.js";
import { Curl } from "./curl.js";
import { Time } from "./time.js";
import { UserText } from "./user-text.js";
/** @import { Action, View } from "../types.js" */

/**
 * The head of a page, and its content.
 *
 * @param {{title: string, above?: [string, string][], badges?: View, actions?: (Action | false | undefined)[],
 *     children?: View}} props `above` has the label and the path of each page above this one
 */
export function Page({ title, above = [], badges, actions = [], children }) {
  const [showsCurl, setShowsCurl] = useState(false);
  useEffect(() => {
    document.title = `${title} · ${T.product}`;
  }, [title]);
  return html`
    <div class="head">
      <div class="title">
        ${
          above.length > 0 &&
          html`<nav aria-label=${T.pagesAbove}>
            ${above.map(([label, path]) => html`<a href=${pageLink(path)}>${label}</a>`)}
          </nav>`
        }
        <h1><${UserText} text=${title} /></h1>
        ${badges}
      </div>
      <div class="buttons">
        <${Actions} of=${actions} />
        <button class="quiet" aria-expanded=${showsCurl} onClick=${() => setShowsCurl(!showsCurl)}>
          ${T.showCurlCommand}
        </button>
      </div>
    </div>
    ${showsCurl && html`<${PageCurl} />`} ${children}
    <${Updated} />
  `;
}

function PageCurl() {
  updatedAt.use();
  return html`<${Curl} calls=${pathsOfPage().map((path) => ({ method: "GET", path }))} />`;
}

function Updated() {
  const at = updatedAt.use();
  return at > 0 && html`<p class="updated">${rich(T.updated, { time: html`<${Time} of=${at} />` })}</p>`;
}
