import { useEffect, useState } from "preact/hooks";
import { Problem, sendForText } from "../api.js";
import { fill, html, rich } from "../html.js";
import { fieldText, wholeText } from "../json.js";
import { T } from "../text.js";
import { Actions } from "./actions.js";
import { Facts } from "./facts.js";
import { Who } from "./links.js";
import { ProblemNotice } from "./loaded.js";
import { Notice } from "./notice.js";
import { Table, textColumn } from "./table.js";
import { UserText } from "./user-text.js";
/** @import { Action, Item } from "../types.js" */

/**
 * Content of a user, which is loaded only after a click. While it is shown, it follows its revision.
 *
 * @param {{path: string, field?: string, revision?: number, hint?: string, actions?: (json?: string) => Action[]}} props
 *     the field of the answer has the content. Without a field, the whole answer is the content
 */
export function Content({ path, field, revision, hint, actions }) {
  const [open, setOpen] = useState(false);
  const [last, setLast] = useState(/** @type {{of?: string, text?: string, problem?: Problem}} */ ({}));
  const of = `${revision} ${path}`;
  useEffect(() => {
    if (!open) return;
    let wanted = true;
    sendForText({ method: "GET", path }).then(
      (text) => wanted && setLast({ of, text }),
      (failure) => {
        if (!wanted) return;
        setLast({ of, problem: Problem.of(failure) });
        setOpen(false);
      },
    );
    return () => {
      wanted = false;
    };
  }, [open, of]);
  function toggle() {
    setLast({});
    setOpen(!open);
  }
  const { text, problem } = last.of === of ? last : { text: undefined, problem: undefined };
  return html`
    <div class="content">
      <div class="buttons">
        <button aria-expanded=${open} onClick=${toggle}>${open ? T.hide : T.show}</button>
        ${actions && html`<${Actions} of=${actions(text)} />`}
        <span class="muted">${hint}</span>
      </div>
      ${problem && html`<${ProblemNotice} problem=${problem} />`}
      ${text && (field ? html`<${ContentOf} json=${text} field=${field} />` : html`<${Code} text=${wholeText(text)} />`)}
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
  const sender = JSON.parse(fieldText(json, "verifiedSender") || "null");
  return html`
    ${
      sender &&
      html`<${Facts}
        of=${[
          [T.verifiedSender, html`<${Who} id=${sender} />`],
          [T.verifiedDevice, JSON.parse(fieldText(json, "verifiedDevice") || "null")],
        ]}
      />`
    }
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
    <${Code} text=${type ? String(JSON.parse(content)) : content} />
  `;
}

/** @param {{text: string}} props */
function Code({ text }) {
  return html`<pre class="code" tabindex="0" role="group" aria-label=${T.content}><${UserText} text=${text} /></pre>`;
}

/** @param {{of: Item}} props the protected fields and headers */
export function ProtectedParts({ of }) {
  const headers = (of.headers ?? []).map((/** @type {string} */ name) => fill(T.headerNamed, { name }));
  return html`<${UserText} text=${[...(of.fields ?? []), ...headers].join(", ")} />`;
}
