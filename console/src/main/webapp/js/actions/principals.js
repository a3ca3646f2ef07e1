/** The actions for principals, their grants and their tokens. */

import { pageLink } from "../address.js";
import { Dependents } from "../components/dependents.js";
import { GrantEditor } from "../components/grant-editor.js";
import { choicesOf } from "../components/input.js";
import { Secret } from "../components/secret.js";
import { counted } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { ifRevision } from "./resources.js";
/** @import { Action, Call, Item } from "../types.js" */

export const GRANTS = T.grantNoun;

/** @type {(principalId: string) => Call} */
const dependentsOf = (principalId) => ({ method: "GET", path: `/principals/${principalId}/dependents` });

/** @returns {Action} */
export function createPrincipal() {
  return {
    label: T.createPrincipal,
    title: T.createPrincipal,
    primary: true,
    fields: [
      { name: "name", label: T.name, required: true },
      { name: "kind", label: T.kind, choices: choicesOf(["APPLICATION", "OPERATOR", "DEVICE"]) },
      { name: "subject", label: T.subject, hint: T.subjectHint },
    ],
    values: { kind: "APPLICATION" },
    describe: () => T.createPrincipalMeans,
    call: (body) => ({ method: "POST", path: "/principals", body }),
    next: (_, principal) => pageLink(`principals/${principal.principalId}`),
  };
}

/**
 * @param {Item} principal
 * @returns {Action | false}
 */
export function disablePrincipal({ principalId, name, disabledAt }) {
  return (
    !disabledAt && {
      label: T.disable,
      title: fill(T.disableIt, { name }),
      danger: true,
      confirmName: name,
      preview: () => dependentsOf(principalId),
      describe: (_, found) => html`
        <p>${T.disableMeans}</p>
        <${Dependents} of=${found} title=${T.failWithoutPrincipal} />
        <p>${T.disableAlternative}</p>
      `,
      call: () => ({ method: "DELETE", path: `/principals/${principalId}` }),
    }
  );
}

/**
 * @param {Item} principal
 * @returns {Action | false}
 */
export function erasePrincipal({ principalId, name, device, erasingSince }) {
  return (
    !erasingSince && {
      label: T.erase,
      title: fill(T.eraseIt, { name }),
      danger: true,
      confirmName: name,
      preview: () => dependentsOf(principalId),
      describe: (_, found) => html`
        <p>${T.erasePrincipalMeans} ${device && html`<strong>${T.erasesItsMailbox}</strong>`}</p>
        <${Dependents} of=${found} title=${T.failWithoutPrincipal} />
        <p>${T.erasureLeaves}</p>
      `,
      call: () => ({ method: "DELETE", path: `/principals/${principalId}?erase=true` }),
      next: () => pageLink("principals", { prefix: name }),
    }
  );
}

/**
 * @param {Item} principal
 * @returns {Action}
 */
export function setSubject(principal) {
  const path = `/principals/${principal.principalId}/subject`;
  return {
    label: T.setSubject,
    title: fill(T.subjectOf, { name: principal.name }),
    fields: [{ name: "subject", label: T.subject, hint: T.subjectHint }],
    values: { subject: principal.subject },
    seen: principal,
    useless: ({ subject }) => subject === principal.subject,
    describe: ({ subject }) => (subject ? T.subjectMeans : T.noSubjectMeans),
    button: () => T.save,
    call: ({ subject }) => (subject ? { method: "PUT", path, body: { subject } } : { method: "DELETE", path }),
  };
}

/**
 * @param {Item} principal
 * @param {Item} policy its grants, and their epoch
 * @returns {Action}
 */
export function editGrants(principal, policy) {
  return {
    label: T.editGrants,
    title: fill(T.grantsOf, { name: principal.name }),
    fields: [
      {
        name: "grants",
        label: T.grants,
        editor: (grants, onChange) => html`<${GrantEditor} grants=${grants} onChange=${onChange} />`,
      },
    ],
    values: { grants: policy.grants },
    useless: ({ grants }) => JSON.stringify(grants) === JSON.stringify(policy.grants),
    preview: () => dependentsOf(principal.principalId),
    describe: ({ grants }, found) => {
      const counts = { before: counted(policy.grants.length, GRANTS), after: counted(grants.length, GRANTS) };
      const kept = new Set(grants.map((/** @type {Item} */ grant) => JSON.stringify(grant)));
      const losesOne = policy.grants.some((/** @type {Item} */ grant) => !kept.has(JSON.stringify(grant)));
      return html`<p>${fill(T.replacesGrants, counts)}</p>
        ${losesOne && html`<${Dependents} of=${found} title=${T.failWithoutGrant} />`}`;
    },
    button: ({ grants }) => fill(T.saveCount, { count: counted(grants.length, GRANTS) }),
    call: ({ grants }) => putGrants(principal, policy, grants),
  };
}

/**
 * @param {Item} principal
 * @param {Item} policy
 * @param {Item} grant one of the grants of the policy
 * @returns {Action}
 */
export function removeGrant(principal, policy, grant) {
  const parts = { name: principal.name, capability: grant.capability, resource: grant.resource };
  return {
    label: T.removeGrant,
    title: fill(T.removeGrantOf, parts),
    danger: true,
    preview: () => dependentsOf(principal.principalId),
    describe: (_, found) => html`
      <p>${fill(T.removeGrantMeans, parts)}</p>
      ${grant.resource.endsWith("*") && html`<p><strong>${fill(T.grantIsWide, parts)}</strong></p>`}
      <${Dependents} of=${found} title=${T.failWithoutGrant} />
    `,
    call: () =>
      putGrants(
        principal,
        policy,
        policy.grants.filter((/** @type {Item} */ other) => other !== grant),
      ),
  };
}

/**
 * @param {Item} principal
 * @param {Item} policy
 * @param {Item[]} grants
 */
function putGrants({ principalId }, policy, grants) {
  return ifRevision({ method: "PUT", path: `/principals/${principalId}/grants`, body: { grants } }, policy.policyEpoch);
}

/**
 * @param {Item} principal
 * @returns {Action}
 */
export function issueToken({ principalId, name }) {
  return {
    label: T.issueToken,
    title: fill(T.tokenFor, { name }),
    fields: [
      { name: "label", label: T.label },
      { name: "expiresAt", label: T.expires, type: "time" },
    ],
    describe: () => T.issueMeans,
    call: (body) => ({ method: "POST", path: `/principals/${principalId}/tokens`, body }),
    secret: { field: "token", ifLost: T.lostToken },
    result: ([{ token }]) => newToken(token),
  };
}

/** @param {string} token */
export function newToken(token) {
  return html`<p>${T.copyToken}</p>
    <${Secret} text=${token} />`;
}

/**
 * @param {Item} principal
 * @param {Item} token
 * @returns {Action | false}
 */
export function revokeToken({ principalId, name }, token) {
  return (
    !token.revokedAt && {
      label: T.revoke,
      title: fill(T.revokeOf, { name }),
      danger: true,
      describe: () => T.revokeMeans,
      call: () => ({ method: "DELETE", path: `/principals/${principalId}/tokens/${token.tokenId}` }),
    }
  );
}
