import { useId, useState } from "preact/hooks";
import { html } from "../html.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
/** @import { Field, Item } from "../types.js" */

/**
 * A field with its label. Texts lose their outer spaces, and times are local.
 *
 * @param {{field: Field, value: any, onChange: (value: any) => void}} props
 */
export function Input({ field, value, onChange }) {
  const id = useId();
  // The typed text stays as it is while it stands for the value, so that the cursor does not jump.
  const [typed, setTyped] = useState("");
  if (field.editor) return field.editor(value, onChange);
  const common = { id, required: field.required, "aria-describedby": field.hint && `${id}-hint` };
  const text = valueOf(field, typed) === value ? typed : textOf(field, value);
  /** @param {Item} event */
  const onInput = (event) => {
    setTyped(event.target.value);
    onChange(valueOf(field, event.target.value));
  };
  let control;
  if (field.choices) {
    control = html`
      <select ...${common} value=${value ?? ""} onChange=${onInput}>
        ${field.choices.map(([choice, label]) => html`<option key=${choice} value=${choice}>${label}</option>`)}
      </select>
    `;
  } else if (field.type === "flag") {
    control = html`<input ...${common} type="checkbox" checked=${Boolean(value)} onChange=${() => onChange(!value)} />`;
  } else if (field.type === "json") {
    control = html`<textarea ...${common} rows="3" spellcheck=${false} value=${text} onInput=${onInput}></textarea>`;
  } else {
    const type = field.type === "time" ? "datetime-local" : (field.type ?? "text");
    control = html`
      <input
        ...${common}
        type=${type}
        step=${type === "number" ? "any" : undefined}
        list=${field.suggestions && `${id}-list`}
        autocomplete="off"
        spellcheck=${false}
        value=${text}
        onInput=${onInput}
      />
      ${field.suggestions && html`<datalist id="${id}-list">${field.suggestions.map((each) => html`<option value=${each} />`)}</datalist>`}
    `;
  }
  return html`
    <div class="field ${field.type ?? ""}">
      <label for=${id}>${field.label}</label>
      ${control}${field.hint && html`<small id="${id}-hint">${field.hint}</small>`}
    </div>
  `;
}

/**
 * Returns the choices of some states, after one that selects all.
 *
 * @param {string[]} states
 * @returns {[string, string][]}
 */
export function anyOf(states) {
  return [["", T.any], ...choicesOf(states)];
}

/**
 * @param {string[]} states
 * @returns {[string, string][]}
 */
export function choicesOf(states) {
  return states.map((state) => [state, stateText(state)]);
}

/**
 * @param {Field} field
 * @param {string} text
 */
function valueOf(field, text) {
  if (text.trim() === "") return undefined;
  if (field.type === "time") return new Date(text).toJSON() ?? undefined;
  return field.type === "number" ? Number(text) : text.trim();
}

/**
 * @param {Field} field
 * @param {any} value
 */
function textOf(field, value) {
  if (value === undefined || field.type !== "time") return String(value ?? "");
  const time = new Date(value);
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 16) ?? "";
}
