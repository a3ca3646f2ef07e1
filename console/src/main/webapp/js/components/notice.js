import { html } from "../html.js";
import { Actions } from "./actions.js";
/** @import { Action, View } from "../types.js" */

/**
 * A message that stands out, with the actions that answer it.
 *
 * @param {{tone?: string, title?: View, actions?: (Action | false | undefined)[], children?: View}} props
 */
export function Notice({ tone = "warn", title, actions = [], children }) {
  return html`
    <div class="notice ${tone}">
      <div>
        ${title && html`<strong>${title}</strong>`}
        <div>${children}</div>
      </div>
      <div class="buttons"><${Actions} of=${actions} /></div>
    </div>
  `;
}
