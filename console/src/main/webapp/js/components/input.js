import { useId, useState } from "preact/hooks";
import { numberText } from "../format.js";
import { fill, html } from "../html.js";
import { exactSizeText, readNumber } from "../numbers.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
/** @import { Field, Item } from "../types.js" */

/** @type {Record<string, string>} the rule for each type of number */
const NUMBERS = { number: T.wholeNumberRule, decimal: T.decimalRule, size: T.sizeRule };

/**
 * A field with its label. Texts lose their outer spaces unless they are verbatim, and times are local.
 *
 * @param {{field: Field, value: any, onChange: (value: any) => void}} props
 */
export function Input({ field, value, onChange }) {
  const id = useId();
  // The typed text stays as it is while it stands for the value, so that the cursor does not jump.
  const [typed, setTyped] = useState("");
  if (field.editor) return field.editor(value, onChange);
  const hint = field.hint ?? (field.usual !== undefined && !field.choices && usualText(field));
  const common = {
    id,
    required: field.required,
    "aria-describedby": hint ? `${id}-hint` : undefined,
    "aria-invalid": Number.isNaN(value),
  };
  const text = Object.is(valueOf(field, typed), value) ? typed : textOf(field, value);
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
  } else if (field.type === "lines") {
    const rows = Math.min(Math.max(3, text.split("\n").length), 12);
    control = html`
      <textarea ...${common} rows=${rows} spellcheck=${false} value=${text} onInput=${onInput}></textarea>
    `;
  } else {
    // An input of the type number drops the characters that it does not expect, so 1,5 would be 15.
    control = html`
      <input
        ...${common}
        type=${field.type === "time" ? "datetime-local" : "text"}
        inputmode=${field.type === "number" || field.type === "decimal" ? "decimal" : undefined}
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
      ${control}${hint && html`<small id="${id}-hint">${hint}</small>`}
    </div>
  `;
}

/**
 * Returns why the text in one of the fields is no number, or undefined.
 *
 * @param {Field[]} fields
 * @param {Item} values
 */
export function wrongNumberIn(fields, values) {
  const wrong = fields.find((field) => Number.isNaN(values[field.name]));
  return wrong && fill(NUMBERS[wrong.type ?? ""], { label: wrong.label });
}

/** @param {Field} field */
function usualText({ type, usual }) {
  if (usual === null) return fill(T.defaultIs, { value: T.noLimit.toLowerCase() });
  return fill(T.defaultIs, { value: type === "size" ? exactSizeText(Number(usual)) : numberText(Number(usual)) });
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
  if (field.verbatim) return text || undefined;
  if (text.trim() === "") return field.removable ? "" : undefined;
  if (field.type === "time") return new Date(text).toJSON() ?? undefined;
  return (field.type ?? "") in NUMBERS ? readNumber(field, text.trim()) : text.trim();
}

/**
 * @param {Field} field
 * @param {any} value
 */
function textOf(field, value) {
  if (value !== undefined && field.type === "size") return exactSizeText(value);
  if (value === undefined || field.type !== "time") return String(value ?? "");
  const time = new Date(value);
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 16) ?? "";
}
