import { useEffect, useRef, useState } from "preact/hooks";
import { html } from "../html.js";
import { T } from "../text.js";

/** True while the open dialog waits for a secret or shows it. It then stays open on another page. */
export const secretAtStake = { value: false };

/**
 * A token or a secret that is shown only once, with a button that copies it.
 *
 * @param {{text: string}} props
 */
export function Secret({ text }) {
  const shown = useRef(/** @type {HTMLElement | null} */ (null));
  const [outcome, setOutcome] = useState("");
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setOutcome(T.copied);
    } catch {
      // A page without TLS has no clipboard.
      if (shown.current) getSelection()?.selectAllChildren(shown.current);
      setOutcome(document.execCommand("copy") ? T.copied : T.copyByHand);
    }
  }
  return html`
    <pre ref=${shown} class="code secret" tabindex="0">${text}</pre>
    <p><button type="button" onClick=${copy}>${T.copy}</button> ${outcome}</p>
  `;
}

/**
 * Keeps a secret from being lost by Back or by a reload.
 *
 * @param {boolean} atStake
 */
export function useSecretAtStake(atStake) {
  useEffect(() => {
    if (!atStake) return;
    /** @param {Event} event */
    const askFirst = (event) => event.preventDefault();
    secretAtStake.value = true;
    window.addEventListener("beforeunload", askFirst);
    return () => {
      secretAtStake.value = false;
      window.removeEventListener("beforeunload", askFirst);
    };
  }, [atStake]);
}
