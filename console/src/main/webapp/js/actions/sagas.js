import { counted } from "../format.js";
import { fill } from "../html.js";
import { T } from "../text.js";
import { callOf, ifRevision } from "./resources.js";
/** @import { Action, Item } from "../types.js" */

/**
 * Returns the actions that finish a saga. Each is refused if the saga has changed.
 *
 * @param {Item} saga
 * @returns {Action[]}
 */
export function sagaActions({ saga, state, revision, steps }) {
  /** @param {string} verb */
  const finish = (verb) => () => ifRevision(callOf("POST", `sagas/${saga}/${verb}`, {}), revision);
  /** @type {Action[]} */
  const actions = [
    {
      label: T.complete,
      title: fill(T.completeSaga, { saga }),
      describe: () => T.completeMeans,
      call: finish("complete"),
    },
    {
      label: T.cancelSaga,
      title: fill(T.cancelSagaText, { saga }),
      danger: true,
      describe: () =>
        steps ? fill(T.cancelStepsMeans, { steps: counted(steps.length, T.stepNoun) }) : T.cancelSagaMeans,
      call: finish("cancel"),
    },
  ];
  return ["RUNNING", "TIMED_OUT"].includes(state) ? actions : [];
}
