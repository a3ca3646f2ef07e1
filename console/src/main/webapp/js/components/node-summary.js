import { pageLink } from "../address.js";
import { serverIsSilent } from "../api.js";
import { useData } from "../data.js";
import { counted } from "../format.js";
import { fill, html } from "../html.js";
import { installationIsStopped } from "../session.js";
import { T } from "../text.js";
import { Badge } from "./badge.js";
/** @import { Item } from "../types.js" */

/** The state of all nodes, for the header. It shows no state that the last request has not confirmed. */
export function NodeSummary() {
  const { data, problem } = useData("/admin/nodes", { ofPage: false });
  const silent = serverIsSilent.use() || problem?.code === "NO_ANSWER";
  const stopped = installationIsStopped.use();
  if (silent || problem) return summary("bad", silent ? T.nodesSilent : T.nodesUnknown);
  if (!data) return null;
  /** @type {Item[]} */
  const running = data.nodes.filter((/** @type {Item} */ node) => node.status !== "STOPPED");
  const troubled = running.filter(isTroubled).length;
  const all = counted(running.length, T.nodeNoun);
  if (troubled > 0) return summary("warn", fill(T.nodesTroubled, { all, troubled }));
  return stopped ? summary("warn", fill(T.nodesPaused, { all })) : summary("good", fill(T.nodesReady, { all }));
}

/**
 * A pause fails the check `dispatch`, but is no fault of a node.
 *
 * @param {Item} node
 */
function isTroubled({ status, checks }) {
  if (status !== "DEGRADED") return !["UP", "UNKNOWN"].includes(status);
  return checks.some((/** @type {Item} */ check) => check.status !== "UP" && check.name !== "dispatch");
}

/**
 * @param {string} tone
 * @param {string} text
 */
function summary(tone, text) {
  return html`<a class="nodes" href=${pageLink("health")}><${Badge} tone=${tone}>${text}<//></a>`;
}
