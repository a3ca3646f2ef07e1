/** The operator, and what the grants allow. The server decides; these rules only keep the page from asking in vain. */

import { address } from "./address.js";
import { Signal } from "./signal.js";
/** @import { Item } from "./types.js" */

/** The answer of `GET /whoami`, or undefined before the sign-in. */
export const operator = new Signal(/** @type {Item | undefined} */ (undefined));

/** The answer of `GET /operator`. */
export const consoleSettings = new Signal(/** @type {Item} */ ({}));

/** True while the installation is paused or restored. */
export const installationIsStopped = new Signal(false);

/** @returns {Item[]} */
export function ownGrants() {
  return operator.value?.grants ?? [];
}

export function isAdministrator() {
  return ownGrants().some((grant) => grant.capability === "admin" && grant.domain === "*" && grant.resource === "*");
}

/**
 * Returns true if the operator has one of the capabilities on a resource of the present domain.
 *
 * @param {string | string[]} capabilities
 * @param {string} resource
 */
export function may(capabilities, resource) {
  return patternsOf(capabilities).some((pattern) => matches(pattern, resource));
}

/**
 * @param {string} pattern a resource, or a prefix and a star
 * @param {string} resource
 */
export function matches(pattern, resource) {
  return pattern.endsWith("*") ? resource.startsWith(pattern.slice(0, -1)) : pattern === resource;
}

/**
 * Returns true if a grant is for the present domain.
 *
 * @param {Item} grant
 */
export function isHere(grant) {
  return grant.domain === "*" || grant.domain === address.value.domain;
}

/**
 * Returns true if the operator has one of the capabilities on some resource with a prefix.
 *
 * @param {string | string[]} capabilities
 * @param {string} prefix
 */
export function maySome(capabilities, prefix) {
  return may(capabilities, prefix) || patternsOf(capabilities).some((pattern) => pattern.startsWith(prefix));
}

/** Returns true if the operator has any grant in the present domain. */
export function hasGrantHere() {
  return grantsHere().length > 0;
}

function grantsHere() {
  return ownGrants().filter(isHere);
}

/**
 * @param {string | string[]} capabilities
 * @returns {string[]}
 */
function patternsOf(capabilities) {
  const wanted = [capabilities].flat();
  const byAdmin = wanted.some((capability) => !capability.startsWith("protected:"));
  return grantsHere()
    .filter((grant) => wanted.includes(grant.capability) || (byAdmin && grant.capability === "admin"))
    .map((grant) => grant.resource);
}
