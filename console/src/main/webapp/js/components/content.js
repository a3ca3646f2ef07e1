import { useState } from "preact/hooks";
import { Problem, sendForText } from "../api.js";
import { fill, html, rich } from "../html.js";
import { fieldText } from "../json.js";
import { T } from "../text.js";
import { ProblemNotice } from "./loaded.js";
import { Notice } from "./notice.js";
import { Table, textColumn } from "./table.js";
import { UserText } from "./user-text.js";
/** @import { Item } from "../types.js" */

/**
 * Content of a user, which is loaded only after a click.
 *
 * @param {{path: string, field: string, hint?: string}} props the field of the answer has the content
 */
export function Content({ path, field, hint }) {
  const [state, setState] = useState(/** @type {{text?: string, problem?: Problem}} */ ({}));
  function toggle() {
    if (state.text) return setState({});
    sendForText({ method: "GET", path }).then(
      (text) => setState({ text }),
      (failure) => setState({ problem: Problem.of(failure) }),
    );
  }
  return html`
    <div class="content">
      <div class="buttons">
        <button aria-expanded=${Boolean(state.text)} onClick=${toggle}>${state.text ? T.hide : T.show}</button>
        <span class="muted">${hint}</span>
      </div>
      ${state.problem && html`<${ProblemNotice} problem=${state.problem} />`}
      ${state.text && html`<${ContentOf} json=${state.text} field=${field} />`}
    </div>
  `;
}

/** @param {{json: string, field: string}} props */
function ContentOf({ json, field }) {
  /** @type {[string, string][]} */
  const headers = Object.entries(JSON.parse(fieldText(json, "headers") || "{}"));
  const redacted = JSON.parse(fieldText(json, "redacted") || "null");
  /** @type {string} */
  const type = JSON.parse(fieldText(json, "contentType") || '""');
  const isText = /^text\//i.test(type);
  const content = fieldText(json, field);
  return html`
    ${
      redacted &&
      html`<${Notice} tone="info" title=${T.redacted}>
        ${rich(T.redactedParts, { parts: html`<${ProtectedParts} of=${redacted} />` })}
      <//>`
    }
    ${
      headers.length > 0 &&
      html`<${Table}
        label=${T.headers}
        rows=${headers.map(([name, value]) => ({ name, value: String(value) }))}
        keyOf=${(/** @type {Item} */ header) => header.name}
        columns=${[textColumn(T.header, "name"), textColumn(T.value, "value")]}
      />`
    }
    ${type && html`<p class="muted"><${UserText} text=${isText ? type : fill(T.inBase64, { type })} /></p>`}
    <pre
      class="code"
      tabindex="0"
      role="group"
      aria-label=${T.content}
    ><${UserText} text=${type ? String(JSON.parse(content)) : content} /></pre>
  `;
}

/** @param {{of: Item}} props the protected fields and headers */
export function ProtectedParts({ of }) {
  const headers = (of.headers ?? []).map((/** @type {string} */ name) => fill(T.headerNamed, { name }));
  return html`<${UserText} text=${[...(of.fields ?? []), ...headers].join(", ")} />`;
}
