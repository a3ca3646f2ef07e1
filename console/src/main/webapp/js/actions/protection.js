/** The action that sets the protected parts of a queue, a topic or a collection. */

import { counted } from "../format.js";
import { fill } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { linesOf } from "./headers.js";
import { callOf } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

/** @type {Field[]} */
const PARTS = [
  { name: "fields", label: T.protectedFields, type: "lines", hint: T.protectedFieldsHint },
  { name: "headers", label: T.protectedHeaders, type: "lines", hint: T.protectedHeadersHint },
];

/**
 * @param {string} resource
 * @param {Item} settings
 * @returns {Action}
 */
export function protect(resource, settings) {
  const fields = resource.startsWith("collections/") ? PARTS.slice(0, 1) : PARTS;
  /** @type {(name: string) => string[]} */
  const present = (name) => settings.protected?.[name] ?? [];
  /** @param {Item} values */
  const partsOf = (values) => Object.fromEntries(fields.map(({ name }) => [name, linesOf(values[name])]));
  /** @param {Item} values */
  const removes = (values) =>
    fields.some(({ name }) => present(name).some((part) => !partsOf(values)[name].includes(part)));
  return {
    label: T.protect,
    title: fill(T.protectIt, { resource }),
    fields,
    values: Object.fromEntries(fields.map(({ name }) => [name, present(name).join("\n") || undefined])),
    refusal: (values) => removes(values) && !may("protected:read", resource) && T.removalNeedsRead,
    describe: (values) => {
      const count = Object.values(partsOf(values)).flat().length;
      return count === 0 ? T.protectsNothing : fill(T.protectMeans, { count: counted(count, T.partNoun) });
    },
    button: () => T.save,
    seen: settings,
    call: (values) => callOf("PUT", resource, { protected: partsOf(values) }),
  };
}
