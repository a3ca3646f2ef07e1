/** The actions that all kinds of resources share. A resource is a path such as `queues/orders`. */

import { address, inDomain, pageLink } from "../address.js";
import { withQuery } from "../api.js";
import { Dependents } from "../components/dependents.js";
import { counted } from "../format.js";
import { fill, html } from "../html.js";
import { isAdministrator, may } from "../session.js";
import { T } from "../text.js";
/** @import { Action, Call, Field, Item } from "../types.js" */

/**
 * Returns a request for a path in the present domain.
 *
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @returns {Call}
 */
export function callOf(method, path, body) {
  return { method, path: inDomain(path), body };
}

/**
 * Returns a request that is refused unless the resource has a revision.
 *
 * @param {Call} call
 * @param {number} revision
 * @returns {Call}
 */
export function ifRevision(call, revision) {
  return { ...call, headers: { "If-Match": `"${revision}"` } };
}

/**
 * Returns the values of fields that differ from those of a resource.
 *
 * @param {Field[]} fields
 * @param {Item} values
 * @param {Item} present
 * @returns {Item}
 */
export function changesOf(fields, values, present) {
  const changed = fields.filter(({ name }) => values[name] !== undefined && values[name] !== present[name]);
  return Object.fromEntries(changed.map(({ name }) => [name, values[name]]));
}

/**
 * Returns the action that creates a resource. The preview looks for the name, to say early that it is taken.
 *
 * @param {string} label
 * @param {string} list the path of the list, such as `queues`
 * @param {Field[]} fields
 * @param {Item} [defaults] the values of flags that are true by default
 * @returns {Action}
 */
export function createResource(label, list, fields, defaults = {}) {
  const items = list.split("/").at(-1) ?? list;
  const field = items.replace(/(?<=x)es$|s$/, "");
  /** @type {(values: Item, found: Item) => boolean} */
  const exists = (values, found) => found[items][0]?.[field] === values.name;
  return {
    label,
    title: label,
    primary: true,
    fields: [{ name: "name", label: T.name, required: true }, ...fields],
    firstFields: 3,
    values: defaults,
    seen: null,
    preview: (values) => ({ method: "GET", path: inDomain(list, { prefix: values.name, limit: 1 }) }),
    useless: exists,
    describe: (values, found) =>
      exists(values, found) ? fill(T.nameTaken, { name: values.name }) : fill(T.createsIt, { name: values.name }),
    call: (values) => callOf("PUT", `${list}/${encodeURIComponent(values.name)}`, changesOf(fields, values, defaults)),
    next: (values) => pageLink(`${list}/${values.name}`),
  };
}

/**
 * Returns the action that changes settings. It sends only the changed ones.
 *
 * @param {string} resource
 * @param {Item} present
 * @param {Field[]} fields
 * @param {(changes: Item) => Item} [condition] returns further fields of the request
 * @returns {Action}
 */
export function editResource(resource, present, fields, condition = () => ({})) {
  /** @param {Item} values */
  const count = (values) => Object.keys(changesOf(fields, values, present)).length;
  return {
    label: T.edit,
    title: fill(T.editIt, { resource }),
    fields: fields.map((field) => ({ ...field, choices: field.choices?.filter(([value]) => value) })),
    values: present,
    seen: present,
    useless: (values) => count(values) === 0,
    describe: (values) => fill(T.changesSettings, { count: counted(count(values), T.settingNoun) }),
    button: () => T.save,
    call: (values) => {
      const changes = changesOf(fields, values, present);
      return callOf("PUT", resource, { ...changes, ...condition(changes) });
    },
  };
}

/**
 * Returns the action that pauses a running resource, or resumes a paused one.
 *
 * @param {string} resource
 * @param {boolean} paused
 * @param {{pause: string, resume: string}} effects
 * @returns {Action}
 */
export function pauseOrResume(resource, paused, effects) {
  return {
    label: paused ? T.resume : T.pause,
    title: paused ? fill(T.resumeIt, { resource }) : fill(T.pauseIt, { resource }),
    primary: paused,
    describe: () => (paused ? effects.resume : effects.pause),
    call: () => callOf("POST", `${resource}/${paused ? "resume" : "pause"}`),
  };
}

/**
 * Returns the action that deletes a resource, if the operator may. Content needs `admin`, and the name.
 *
 * @param {string} resource
 * @param {string} capability the one that deletes an empty resource
 * @param {Item} present
 * @param {string | false} content what the resource holds, in words
 * @returns {Action | false}
 */
export function deleteResource(resource, capability, present, content) {
  const [list, name] = resource.split("/");
  const through = present.lastSequence ?? present.lastPosition ?? present.lastRevision;
  const newest = { through, throughGroup: present.lastGroup };
  /** @param {Item} values */
  const all = ({ alsoNew }) => (content && alsoNew ? fill(T.andNewer, { content }) : content || "");
  return (
    may(content ? "admin" : capability, resource) && {
      label: T.delete,
      title: fill(T.deleteIt, { resource }),
      danger: true,
      confirmName: content ? name : undefined,
      fields: content ? [{ name: "alsoNew", label: T.alsoNew, type: "flag" }] : undefined,
      seen: present,
      preview: () => ({ method: "GET", path: inDomain("dependents", { resource }) }),
      describe: (values, found) => html`
        <p>${fill(content ? T.deletesWith : T.deletesEmpty, { name, content: all(values) })}</p>
        <${Dependents} of=${found} title=${T.failWithoutResource} />
      `,
      button: (values) => (content ? fill(T.deleteWith, { content: all(values) }) : T.delete),
      call: ({ alsoNew }) =>
        callOf("DELETE", content ? withQuery(resource, { force: true, ...(!alsoNew && newest) }) : resource),
      next: () => pageLink(list),
    }
  );
}

/** @type {Record<string, string>} the field for each kind in the requests of a check and a repair */
const COUNTED = { queues: "queue", topics: "topic", mailboxes: "mailbox", collections: "collection" };

/**
 * Returns the actions for counters that do not match their rows.
 *
 * @param {string} resource
 * @returns {Action[]}
 */
export function checkAndRepair(resource) {
  const [list, name, , group] = resource.split("/");
  const domain = address.value.domain;
  /** @type {Action} */
  const check = {
    label: T.check,
    title: fill(T.checkIt, { resource }),
    describe: () => T.checkMeans,
    call: () => ({
      method: "POST",
      path: "/admin/check",
      body: { domain, [`${group ? "group" : COUNTED[list]}Pattern`]: name },
    }),
    result: ([answer]) =>
      answer.inconsistent.length === 0
        ? T.countersMatch
        : html`<p>${T.countersDiffer}</p>
            <pre class="code" tabindex="0">${JSON.stringify(answer.inconsistent, null, 2)}</pre>`,
  };
  /** @type {Action} */
  const repair = {
    label: T.repair,
    title: fill(T.repairIt, { resource }),
    primary: true,
    describe: () => (group ? T.repairGroupMeans : T.repairMeans),
    call: () => ({ method: "POST", path: "/admin/check/repair", body: { domain, [COUNTED[list]]: name, group } }),
  };
  return isAdministrator() ? [check, repair] : [];
}
