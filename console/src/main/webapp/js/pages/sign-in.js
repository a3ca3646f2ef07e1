import { useEffect, useState } from "preact/hooks";
import { Problem, refusedToken, send, setToken } from "../api.js";
import { ProblemNotice } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { UserText } from "../components/user-text.js";
import { commitText } from "../format.js";
import { fill, html } from "../html.js";
import { forgetToken, keepToken, keptToken } from "../kept-token.js";
import { beginSignIn, finishSignIn, rememberProvider, takeReturning } from "../provider.js";
import { consoleSettings, operator } from "../session.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

refusedToken.watch(() => {
  forgetToken();
  setToken("");
  operator.set(undefined);
});

export function SignInPage() {
  const { signIn: offer, version, commit } = consoleSettings.use();
  const [state, setState] = useState(
    /** @type {{waits?: boolean, problem?: Problem, subject?: string}} */ ({ waits: true }),
  );
  /** @param {unknown} failure */
  const fail = (failure) => setState({ problem: Problem.of(failure) });
  useEffect(() => {
    document.title = `${T.signIn} · ${T.product}`;
    arrive().then(setState, fail);
  }, []);

  /** @param {Item} event */
  function submit(event) {
    event.preventDefault();
    // Operators often copy the whole header.
    const token = event.target.elements.token.value.trim().replace(/^(Authorization:\s*)?Bearer\s+/i, "");
    enter(token, keepToken).catch(fail);
  }

  if (state.waits) return null;
  return html`
    <main class="sign-in">
      <div class="panel">
        <h1><img src="logo.svg" alt="" />${T.product}</h1>
        ${state.problem && html`<${ProblemNotice} problem=${state.problem} />`}
        ${
          state.subject &&
          html`<${Notice} title=${T.noPrincipal}>
            <p>${T.sendSubject}</p>
            <pre class="code secret" tabindex="0"><${UserText} text=${state.subject} /></pre>
          <//>`
        }
        ${
          offer?.authorizationEndpoint &&
          html`<button class="primary" onClick=${() => beginSignIn(offer).catch(fail)}>
            ${T.signInWithYourOrganization}
          </button>`
        }
        ${offer && !offer.authorizationEndpoint && html`<${Notice}>${T.providerIsAway}<//>`}
        <form onSubmit=${submit}>
          <input name="user" value="restante" autocomplete="username" hidden />
          <div class="field">
            <label for="token">${T.token}</label>
            <input
              id="token"
              name="token"
              type="password"
              autocomplete="current-password"
              required
              aria-describedby="token-hint"
            />
            <small id="token-hint">${T.tokenHint}</small>
          </div>
          <button class=${offer?.authorizationEndpoint ? "" : "primary"}>${T.signIn}</button>
        </form>
      </div>
      <p class="muted">
        ${version && fill(T.versionIs, { version })} ${commit && fill(T.commitIs, { commit: commitText(commit) })}
      </p>
    </main>
  `;
}

/** Finishes a sign-in at the identity provider, or repeats the last one. Returns the state of the page if it stays. */
async function arrive() {
  const ended = refusedToken.value;
  consoleSettings.set(await send({ method: "GET", path: "/operator" }));
  const signedIn = await finishSignIn();
  if (signedIn) {
    try {
      forgetToken();
      await enter(signedIn.accessToken, rememberProvider);
      return { waits: true };
    } catch (failure) {
      if (Problem.of(failure).code !== "UNAUTHENTICATED") throw failure;
      return { subject: signedIn.subject };
    }
  }
  const kept = keptToken();
  if (kept) {
    await enter(kept, keepToken);
    return { waits: true };
  }
  const offer = consoleSettings.value.signIn;
  if (takeReturning() && offer?.authorizationEndpoint) {
    await beginSignIn(offer);
    return { waits: true };
  }
  return { problem: ended && new Problem({ detail: T.tokenEnded }) };
}

/**
 * @param {string} token
 * @param {(token: string) => void} remember prepares the sign-in after a reload
 */
async function enter(token, remember) {
  const refusal = { code: "UNAUTHENTICATED", detail: T.tokenRefused };
  // A browser cannot send other characters in a header.
  if (!/^[!-~]+$/.test(token)) throw new Problem(refusal);
  setToken(token);
  try {
    const self = await send({ method: "GET", path: "/whoami" });
    remember(token);
    operator.set(self);
  } catch (failure) {
    setToken("");
    throw Problem.of(failure).code === refusal.code ? new Problem(refusal) : failure;
  }
}
