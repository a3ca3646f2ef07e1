import { pageLink } from "../address.js";
import { send, withQuery } from "../api.js";
import { useData } from "../data.js";
import { NONE } from "../format.js";
import { html } from "../html.js";
import { isAdministrator } from "../session.js";
import { Signal } from "../signal.js";
import { UserText } from "./user-text.js";
/** @import { Item } from "../types.js" */

/** The names of the ids that were asked for. A principal never changes its name. */
const NAMES = new Signal(/** @type {Map<string, string>} */ (new Map()));

export const PRINCIPAL_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/**
 * A principal: a link with its name for administrators, and its id for others.
 *
 * @param {{id?: string}} props
 */
export function Who({ id }) {
  const names = NAMES.use();
  if (id === undefined) return NONE;
  if (!isAdministrator() || !PRINCIPAL_ID.test(id)) return html`<span class="id">${id}</span>`;
  if (!names.has(id)) {
    names.set(id, id);
    send({ method: "GET", path: `/principals/${id}` }).then(
      (principal) => NAMES.set(new Map(NAMES.value).set(id, principal.name)),
      // The id stays in place of the name. Applications on the server may use ids without a principal.
      () => undefined,
    );
  }
  return html`<a class="who" href=${pageLink(`principals/${id}`)} title=${names.get(id)}>${names.get(id)}</a>`;
}

/**
 * A link to a page of the present domain.
 *
 * @param {{to: string, query?: Item, text?: string}} props the text is the path, unless one is given
 */
export function Link({ to, query, text = to }) {
  return html`<a class="name" href=${pageLink(to, query)}><${UserText} text=${text} /></a>`;
}

/**
 * A link to a device of any domain.
 *
 * @param {{of: Item}} props
 */
export function DeviceLink({ of: { domain, name } }) {
  return html`<a class="name" href=${pageLink(`devices/${name}`, {}, domain)}>${domain}/${name}</a>`;
}

/**
 * Returns the path of a message.
 *
 * @param {string} queue
 * @param {string} id
 */
export function messagePath(queue, id) {
  return `queues/${queue}/messages/${encodeURIComponent(id)}`;
}

/**
 * Returns the id of the principal that an operator has typed, by its id or its name. Returns undefined while the name
 * is looked up, and an id that no principal has if there is no such name.
 *
 * @param {string | undefined} typed
 * @returns {string | undefined}
 */
export function usePrincipalId(typed) {
  const isName = typed !== undefined && !PRINCIPAL_ID.test(typed) && isAdministrator();
  const { data, outdated, problem } = useData(isName && withQuery("/principals", { prefix: typed, limit: 1 }), {
    every: Infinity,
  });
  if (!isName) return typed;
  if (!problem && (!data || outdated)) return undefined;
  return data?.principals[0]?.name === typed ? data?.principals[0].principalId : "00000000-0000-0000-0000-000000000001";
}
