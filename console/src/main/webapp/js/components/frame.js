import { useEffect, useRef, useState } from "preact/hooks";
import { address, go, pageLink } from "../address.js";
import { SLOWLY, useData } from "../data.js";
import { html } from "../html.js";
import { forgetToken } from "../kept-token.js";
import { forgetProvider } from "../provider.js";
import { OF_DOMAIN, OF_INSTALLATION, pageOf } from "../routes.js";
import { isAdministrator, operator, ownGrants } from "../session.js";
import { T } from "../text.js";
import { switchTheme, theme } from "../theme.js";
import { ActionHost } from "./action-dialog.js";
import { openAction } from "./actions.js";
import { Boundary } from "./boundary.js";
import { DispatchBanner, PauseBanner } from "./dispatch.js";
import { NodeSummary } from "./node-summary.js";
import { secretAtStake } from "./secret.js";
/** @import { Section } from "../routes.js" */
/** @import { Item } from "../types.js" */

/** The pages that the navigation does not list. */
const SECTION_OF_PAGE = new Map([
  ["envelope", "mailboxes"],
  ["inbox", "dead-letters"],
  ["mailbox-forwards", "mailboxes"],
  ["pending-envelopes", "mailboxes"],
  ["webhook", "mailboxes"],
]);

/** The header, the navigation and the present page. */
export function Frame() {
  const { domain, parts } = address.use();
  const self = useData("/whoami", { every: SLOWLY, ofPage: false }).data;
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  const place = [domain, ...parts].join("/");
  const [unfolded, setUnfolded] = useState(false);
  const [placeOfDialog, setPlaceOfDialog] = useState(place);
  useEffect(() => self && operator.set(self), [self]);
  useEffect(() => {
    if (parts.length === 0) go(pageLink("overview", {}, domain || firstDomain()), true);
    if (!secretAtStake.value) {
      openAction.set(undefined);
      setPlaceOfDialog(place);
    }
    setUnfolded(false);
    window.scrollTo(0, 0);
    // A screen reader continues at the new page, and the next Tab too.
    main.current?.focus({ preventScroll: true });
  }, [place]);
  if (parts.length === 0) return null;
  return html`
    <div class="frame ${unfolded ? "" : "folded"}">
      <header class="top">
        <button class="skip" onClick=${() => main.current?.focus()}>${T.skipToTheContent}</button>
        <a class="brand" href=${pageLink("overview")}><img src="logo.svg" alt="" />${T.product}</a>
        <button class="menu" aria-expanded=${unfolded} onClick=${() => setUnfolded(!unfolded)}>${T.menu}</button>
        <${DomainChoice} domain=${domain} section=${parts[0]} />
        <span class="spacer"></span>
        ${isAdministrator() && html`<${NodeSummary} />`}
        <span class="operator" title=${operator.value?.name}>${operator.value?.name}</span>
        <button class="quiet" onClick=${switchTheme}>${theme.use() === "dark" ? T.lightTheme : T.darkTheme}</button>
        <button class="quiet" onClick=${signOut}>${T.signOut}</button>
      </header>
      <nav class="side" aria-label=${T.pages}>
        <${Sections}
          title=${T.domain}
          sections=${OF_DOMAIN}
          present=${SECTION_OF_PAGE.get(parts[0]) ?? parts[0]}
        />
        <${Sections} title=${T.installation} sections=${OF_INSTALLATION} present=${parts[0]} />
        <p>${T.reference}</p>
        <a href="api/" target="_blank" rel="noopener">${T.restApi}</a>
      </nav>
      <main ref=${main} tabindex="-1">
        <${isAdministrator() ? DispatchBanner : PauseBanner} />
        <div key=${place}><${Boundary}>${pageOf(parts)}<//></div>
      </main>
      <${Boundary} key=${placeOfDialog}><${ActionHost} /><//>
    </div>
  `;
}

/** @param {{title: string, sections: Section[], present: string}} props */
function Sections({ title, sections, present }) {
  const shown = sections.filter((section) => section.shown());
  return (
    shown.length > 0 &&
    html`
      <p>${title}</p>
      <ul aria-label=${title}>
        ${shown.map(
          ({ path, label }) =>
            html`<li><a href=${pageLink(path)} aria-current=${path === present ? "page" : undefined}>${label}</a></li>`,
        )}
      </ul>
    `
  );
}

/** @param {{domain: string, section: string}} props */
function DomainChoice({ domain, section }) {
  const all = useData(isAdministrator() && "/domains", { every: SLOWLY, ofPage: false }).data;
  const names = [
    ...new Set([domain, ...(all?.domains.map((/** @type {Item} */ each) => each.domain) ?? grantedDomains())]),
  ];
  /** @param {string} name */
  const choose = (name) => name && go(pageLink(section === "inbox" ? "dead-letters" : section, {}, name));
  // Only administrators can list domains, so others with a grant in all domains type the name.
  if (!isAdministrator() && ownGrants().some((grant) => grant.domain === "*")) {
    return html`<label class="domain"
      >${T.domain}<input value=${domain} onChange=${(/** @type {Item} */ event) => choose(event.target.value.trim())}
    /></label>`;
  }
  return html`
    <label class="domain">
      ${T.domain}
      <select value=${domain} onChange=${(/** @type {Item} */ event) => choose(event.target.value)}>
        ${names.sort().map((name) => html`<option key=${name} value=${name}>${name}</option>`)}
      </select>
    </label>
  `;
}

/** @returns {string[]} */
function grantedDomains() {
  return ownGrants()
    .map((grant) => grant.domain)
    .filter((name) => name !== "*");
}

function firstDomain() {
  const names = grantedDomains();
  return isAdministrator() || names.includes("main") || names.length === 0 ? "main" : names.sort()[0];
}

function signOut() {
  forgetToken();
  forgetProvider();
  // The next operator may have no grant in this domain.
  history.replaceState(null, "", location.pathname);
  location.reload();
}
