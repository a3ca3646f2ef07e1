// Keeps the devices of this browser and their messages in localStorage. Each message has its own key, so a redelivered
// message is stored once, and two tabs cannot overwrite each other's messages. A text that is not sent yet is in the
// outbox instead: see texts.mjs.

/** As many messages as a mailbox holds, so that a tab can show all that have waited for it. */
const MAX_HISTORY = 200;

/**
 * @typedef {{name: string, principalId: string, token: string}} Account
 *
 * @typedef {object} Message
 * @property {string} messageId
 * @property {string} [sender] the principal that has sent a received message
 * @property {string} peer the name of the other device
 * @property {"sending" | "sent" | "failed" | "received" | "unverified"} state
 * @property {string} text
 * @property {string} at
 * @property {string} [failure]
 */

/** @returns {Account[]} */
export function accounts() {
  return readAll("messenger/account/").sort((a, b) => a.name.localeCompare(b.name));
}

/** @param {Account} account */
export function saveAccount(account) {
  localStorage.setItem(`messenger/account/${account.name}`, JSON.stringify(account));
}

/**
 * Returns the secret of the sign-up for a name, which stays the same until the sign-up ends.
 *
 * @param {string} name
 */
export function beginSignUp(name) {
  const secret = localStorage.getItem(`messenger/sign-up/${name}`) ?? crypto.randomUUID();
  localStorage.setItem(`messenger/sign-up/${name}`, secret);
  return secret;
}

/** @param {string} name */
export function hasSignUp(name) {
  return localStorage.getItem(`messenger/sign-up/${name}`) !== null;
}

/** @param {string} name */
export function endSignUp(name) {
  localStorage.removeItem(`messenger/sign-up/${name}`);
}

/**
 * Returns the device to which this tab has written last.
 *
 * @param {Account} account
 */
export function recipient(account) {
  return sessionStorage.getItem(`messenger/to/${account.principalId}`);
}

/**
 * @param {Account} account
 * @param {string} name
 */
export function saveRecipient(account, name) {
  sessionStorage.setItem(`messenger/to/${account.principalId}`, name);
}

/**
 * Returns the text that this tab has typed and not sent.
 *
 * @param {Account} account
 */
export function draft(account) {
  return sessionStorage.getItem(`messenger/draft/${account.principalId}`) ?? "";
}

/**
 * @param {Account} account
 * @param {string} text
 */
export function saveDraft(account, text) {
  sessionStorage.setItem(`messenger/draft/${account.principalId}`, text);
}

/** @param {Account} account */
export function forget(account) {
  sessionStorage.removeItem(`messenger/draft/${account.principalId}`);
  sessionStorage.removeItem(`messenger/to/${account.principalId}`);
  endSignUp(account.name);
  messages(account).forEach((message) => localStorage.removeItem(keyOf(account, message)));
  localStorage.removeItem(`messenger/account/${account.name}`);
}

/**
 * @param {Account} account
 * @returns {(Message & {position: number})[]} the oldest first
 */
export function messages(account) {
  // Two tabs can give out the same position.
  const all = readAll(`messenger/${account.principalId}/`);
  return all.sort((a, b) => a.position - b.position || a.at.localeCompare(b.at));
}

/**
 * Appends a message, or updates it in its place.
 *
 * @param {Account} account
 * @param {Message} message
 */
export function saveMessage(account, message) {
  const all = messages(account);
  const key = keyOf(account, message);
  const position = all.find((other) => keyOf(account, other) === key)?.position ?? (all.at(-1)?.position ?? 0) + 1;
  localStorage.setItem(key, JSON.stringify({ ...message, position }));
  for (const old of all.filter(({ state }) => state !== "sending").slice(0, -MAX_HISTORY)) {
    localStorage.removeItem(keyOf(account, old));
  }
}

/**
 * Removes a message, unless it has got another state meanwhile.
 *
 * @param {Account} account
 * @param {Message} message
 */
export function removeMessage(account, message) {
  const key = keyOf(account, message);
  if (JSON.parse(localStorage.getItem(key) ?? "{}").state === message.state) localStorage.removeItem(key);
}

/**
 * @param {Account} account
 * @param {Message} message
 */
export function keyOf(account, message) {
  return `messenger/${account.principalId}/${message.sender ?? "own"}/${message.messageId}`;
}

/** @param {string} prefix */
function readAll(prefix) {
  return Object.entries(localStorage)
    .filter(([key]) => key.startsWith(prefix))
    .map(([, json]) => JSON.parse(json));
}
