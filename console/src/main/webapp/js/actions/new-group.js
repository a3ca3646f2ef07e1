/** The action that creates a consumer group, with its filter and its start. */

import { Time } from "../components/time.js";
import { numberText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { T } from "../text.js";
import { linesOf } from "./headers.js";
import { GROUP_FIELDS, numberField } from "./kinds.js";
import { createResource } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

/** @type {Field[]} */
const FILTER_AND_START = [
  { name: "selector", label: T.selector, hint: T.selectorHint },
  { name: "types", label: T.eventTypes, type: "lines", hint: T.patternsHint },
  { name: "keys", label: T.eventKeys, type: "lines", hint: T.patternsHint },
  {
    name: "start",
    label: T.start,
    choices: [
      ["", fill(T.defaultIs, { value: T.theBeginning })],
      ["END", T.theEnd],
    ],
  },
  numberField("after", T.orAfterThePosition),
  { name: "time", label: T.orAtTheTime, type: "time" },
];

/**
 * @param {string} topic the path of the topic
 * @returns {Action}
 */
export function createGroup(topic) {
  const plain = createResource(T.createGroup, `${topic}/groups`, GROUP_FIELDS);
  const [name, ...settings] = plain.fields ?? [];
  return {
    ...plain,
    primary: false,
    fields: [name, ...FILTER_AND_START, ...settings],
    firstFields: FILTER_AND_START.length + 3,
    refusal: ({ start, after, time }) =>
      [start, after, time].filter((each) => each !== undefined).length > 1 && T.oneStart,
    describe: (values, found) => html`
      <p>${plain.describe(values, found)}</p>
      ${!plain.useless?.(values, found) && html`<p>${startText(values)}</p>`}
    `,
    call: (values, found) => {
      const request = plain.call(values, found);
      return { ...request, body: { ...Object(request.body), filter: filterOf(values), start: startOf(values) } };
    },
  };
}

/** @param {Item} values */
function filterOf({ types, keys, selector }) {
  return (types || keys || selector) && { types: types && linesOf(types), keys: keys && linesOf(keys), selector };
}

/** @param {Item} values */
function startOf({ start, after, time }) {
  if (after !== undefined) return { after };
  return time ? { time } : start;
}

/** @param {Item} values */
function startText({ start, after, time }) {
  if (after !== undefined) return fill(T.startsAfter, { position: numberText(after) });
  if (time) return rich(T.startsAtTime, { time: html`<${Time} of=${time} />` });
  return start ? T.startsAtEnd : T.startsAtBeginning;
}
