import { address, inDomain, pageLink } from "../address.js";
import { send, withQuery } from "../api.js";
import { useData } from "../data.js";
import { NONE } from "../format.js";
import { html } from "../html.js";
import { isAdministrator, operator } from "../session.js";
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
 * Returns the id of the principal that an operator has typed, by its id, its name, or its name as a device of the
 * present domain. Returns undefined while the name is looked up, and an id that no principal has if there is no such
 * name. An operator who is no administrator can only type the own name.
 *
 * @param {string | undefined} typed
 * @returns {string | undefined}
 */
export function usePrincipalId(typed) {
  const isName = typed !== undefined && !PRINCIPAL_ID.test(typed) && isAdministrator();
  const principal = useNamed(isName && "/principals", "principals", typed);
  const devices = isName && principal === null && address.value.domain && inDomain("devices");
  const device = useNamed(devices, "devices", typed);
  if (!isName) return typed !== undefined && typed === operator.value?.name ? operator.value.principalId : typed;
  const found = principal === null ? device : principal;
  return found === null ? "00000000-0000-0000-0000-000000000001" : found?.principalId;
}

/**
 * Returns the item of a list that has a name. Returns null if there is none, and undefined while it is looked up.
 *
 * @param {string | false | undefined} list its path, if there is one to ask
 * @param {string} field
 * @param {string | undefined} name
 * @returns {Item | null | undefined}
 */
function useNamed(list, field, name) {
  const { data, outdated, problem } = useData(list && withQuery(list, { prefix: name, limit: 1 }), { every: Infinity });
  if (!list || problem) return null;
  if (!data || outdated) return undefined;
  const first = data[field][0];
  return first?.name === name ? first : null;
}
