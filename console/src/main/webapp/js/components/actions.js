import { html } from "../html.js";
import { Signal } from "../signal.js";
/** @import { Action } from "../types.js" */

/** The action whose dialog is open. It keeps the versions that the page showed when the operator chose it. */
export const openAction = new Signal(/** @type {Action | undefined} */ (undefined));

/**
 * The buttons of some actions. Leaves out those that are not allowed.
 *
 * @param {{of: (Action | false | undefined)[], small?: boolean}} props
 */
export function Actions({ of, small }) {
  return of.map(
    (action) =>
      action &&
      html`
        <button
          type="button"
          class="${small ? "small" : ""} ${action.danger ? "destructive" : action.primary && !small ? "primary" : ""}"
          title=${action.title}
          onClick=${() => openAction.set(action)}
        >
          ${action.label}
        </button>
      `,
  );
}
