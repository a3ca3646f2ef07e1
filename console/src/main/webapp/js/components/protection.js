import { SEE_QUEUE, SEE_TOPIC } from "../actions/kinds.js";
import { inDomain } from "../address.js";
import { useData } from "../data.js";
import { fill } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";

/** @type {Record<string, {field: string, see: string[]}>} the name of each kind, and the capabilities to list it */
const KINDS = {
  queues: { field: "queue", see: SEE_QUEUE },
  topics: { field: "topic", see: SEE_TOPIC },
  collections: { field: "collection", see: ["record:manage"] },
};

/**
 * Finds out if an action needs a grant for protected parts that the operator lacks. If the operator cannot see the
 * settings of the resource, the result is only a warning.
 *
 * @param {string[]} [need] the resource, and the capabilities
 * @returns {{waits?: boolean, refusal?: string, warning?: string}}
 */
export function useProtection([resource = "", ...capabilities] = []) {
  const missing = capabilities.filter((capability) => !may(capability, resource));
  const [list, name] = resource.split("/");
  const asks = missing.length > 0 && may(KINDS[list].see, resource);
  const { data, outdated, problem } = useData(asks && inDomain(list, { prefix: name, limit: 1 }), { ofPage: false });
  if (missing.length === 0) return {};
  if (asks && !problem && (!data || outdated)) return { waits: true };
  const named = { resource, grants: missing.join(` ${T.and} `) };
  const found = data?.[list][0];
  if (found?.[KINDS[list].field] !== name) return { warning: fill(T.mayNeedProtected, named) };
  return found.protected ? { refusal: fill(T.needsProtected, named) } : {};
}
