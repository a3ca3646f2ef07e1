// The messenger. The fragment of the address names the device of this tab: "#alice".
// Text from users reaches the page only through textContent, so markup stays text.
import { Device } from "../../../client/js/restante-device.mjs";
import * as store from "./store.mjs";
import { Texts } from "./texts.mjs";

/** @import { RestanteError } from "../../../client/js/restante-device.mjs" */
/** @import { Account, Message } from "./store.mjs" */

const element = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const input = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (element(id));
const nameIn = (/** @type {string} */ id) => input(id).value.trim().toLowerCase();

/** @type {Promise<string> | undefined} */
let enteredToken;
/** @type {Texts} */
let texts;
/** @type {Set<string | undefined>} the ids of the messages that have met a full mailbox */
const delayedByFullMailbox = new Set();
let connected = false;
let receiving = true;

addEventListener("hashchange", () => location.reload());
const current = store.accounts().find(({ name }) => `#${name}` === location.hash);
if (current) chat(current).catch(showError);
else welcome();

function welcome() {
  element("welcome").hidden = false;
  input("name").focus();
  for (const { name } of store.accounts()) {
    element("accounts").append(Object.assign(create("a", `Continue as ${name}`), { href: `#${name}` }));
  }
  onSubmit("sign-up", () => signUp(nameIn("name")));
  const interrupted = location.hash.slice(1);
  if (store.hasSignUp(interrupted)) signUp((input("name").value = interrupted)).catch(showError);
}

/**
 * Stores a secret first. If a reload loses the response, the same secret gets the same token from the service.
 *
 * @param {string} name
 */
async function signUp(name) {
  const secret = store.beginSignUp(name);
  history.replaceState(null, "", `#${name}`);
  const response = await callSignUp("PUT", name, { "Idempotency-Key": secret });
  if (!response.ok) {
    history.replaceState(null, "", location.pathname);
    if (response.status < 500) store.endSignUp(name);
  }
  store.saveAccount(await jsonOf(response));
  store.endSignUp(name);
  location.reload();
}

/** @param {Account} account */
async function chat(account) {
  const device = new Device({
    baseUrl: "/restante/v1",
    domain: "messenger",
    name: account.name,
    token: (refused) => tokenOf(account, refused),
    onRetry: (error) => showDelay(account, error),
    times: { maxBackoffMillis: 5_000 },
  });
  texts = new Texts(device, account, () => showMessages(account));
  await texts.load().catch(showError);
  document.title = element("title").textContent = account.name;
  element("chat").hidden = element("erase").hidden = false;
  const lastOwn = texts.messages().filter(({ sender }) => !sender).at(-1);
  input("to").value = store.recipient(account) ?? lastOwn?.peer ?? "";
  input("text").value = store.draft(account);
  showStatus("Connecting");
  showMessages(account);

  input("text").oninput = () => {
    store.saveDraft(account, input("text").value);
    if (nameIn("to")) store.saveRecipient(account, nameIn("to"));
  };
  onSubmit("compose", () => {
    store.saveRecipient(account, nameIn("to"));
    const stored = texts.send(nameIn("to"), input("text").value);
    store.saveDraft(account, (input("text").value = ""));
    element("messages").scrollTop = element("messages").scrollHeight;
    return stored;
  });
  onSubmit("erase", () => erase(device, account));
  // A replaced tab keeps sending, and shows what the other tab has sent.
  texts.run().catch(showError);
  addEventListener("storage", () => {
    showMessages(account);
    texts.adopt().catch(showError);
  });

  try {
    const end = await device.receive((envelope) => receive(account, envelope), {
      onConnection: (isConnected) => {
        connected = isConnected;
        showStatus(connected ? "Online" : "Connecting");
        showMessages(account);
      },
    });
    element("replaced").hidden = end !== "REPLACED";
  } catch (error) {
    device.close();
    element("compose").hidden = true;
    throw error;
  } finally {
    receiving = false;
    element("waiting").hidden = true;
    showStatus("Offline");
  }
}

/**
 * Only a full mailbox concerns single messages. An outage has one notice for all of them.
 *
 * @param {Account} account
 * @param {RestanteError} error
 */
function showDelay(account, error) {
  console.warn(error);
  if (error.code === "MAILBOX_FULL") delayedByFullMailbox.add(error.messageId);
  else delayedByFullMailbox.delete(error.messageId);
  showMessages(account);
}

/**
 * Stores a message. If this throws, the envelope is not acknowledged, and comes again.
 *
 * @param {Account} account
 * @param {import("../../../client/js/restante-device.mjs").Envelope} envelope
 */
async function receive(account, { sender, messageId, acceptedAt, text: body }) {
  const { from, text } = parse(body());
  // A sender can write any name into the body. Only `sender` is from Restante.
  const verified = from !== "" && (await principalOf(from)) === sender;
  const state = verified ? "received" : "unverified";
  store.saveMessage(account, { sender, messageId, peer: from, text, at: acceptedAt, state });
  showMessages(account);
  if (verified && document.activeElement !== input("to")) input("to").value ||= from;
}

/**
 * Never throws, because a body that always fails would block all later mail.
 *
 * @param {string} body
 */
function parse(body) {
  try {
    const { from, text } = JSON.parse(body);
    if (typeof from === "string" && /^[a-z0-9-]{1,32}$/.test(from) && typeof text === "string") return { from, text };
  } catch {
    // Another program has sent this body. It is shown as it is.
  }
  return { from: "", text: body };
}

/**
 * Asks each time, because the name of an erased device can belong to a new one.
 *
 * @param {string} name
 */
async function principalOf(name) {
  const response = await callSignUp("GET", name);
  return response.status === 404 ? undefined : (await jsonOf(response)).principalId;
}

/**
 * Checks also the stored token, because the token of another device would send the texts in that device's name.
 *
 * @param {Account} account
 * @param {string} [refused]
 */
async function tokenOf(account, refused) {
  const { token } = account;
  const usable = !enteredToken && token !== refused && (await ownerOf(token)) === account.principalId;
  return usable ? token : askForToken(account);
}

/**
 * @param {string} token
 * @returns {Promise<string | undefined>} the id of its principal, if it is valid
 */
async function ownerOf(token) {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch("/restante/v1/whoami", { headers, signal: AbortSignal.timeout(30_000) });
  return response.status === 401 ? undefined : (await jsonOf(response)).principalId;
}

/**
 * Your page would ask its identity provider here. The sign-up service cannot renew a token: it could read mail with it.
 *
 * @param {Account} account
 */
function askForToken(account) {
  element("renew").hidden = false;
  return (enteredToken ??= new Promise((resolve) =>
    onSubmit("renew", async () => {
      const token = input("token").value.trim();
      const owner = await ownerOf(token);
      if (owner !== account.principalId) {
        const problem = owner ? "belongs to another device" : "is not valid";
        throw new Error(`This token ${problem}. Enter a new token of ${account.name}.`);
      }
      account.token = token;
      store.saveAccount(account);
      input("token").value = "";
      element("renew").hidden = true;
      enteredToken = undefined;
      resolve(token);
    }),
  ));
}

/**
 * @param {Device} device
 * @param {Account} account
 */
async function erase(device, account) {
  if (!confirm(`Erase ${account.name} with all its mail?`)) return;
  const response = await callSignUp("DELETE", account.name, { Authorization: `Bearer ${account.token}` });
  if (response.status !== 401) await jsonOf(response);
  else if (!confirm("The token is not valid, so the server has erased nothing. Remove the device here?")) return;
  device.close();
  await texts.removeAll();
  store.forget(account);
  location.hash = "";
}

/**
 * @param {string} method
 * @param {string} name
 * @param {Record<string, string>} [headers]
 */
function callSignUp(method, name, headers) {
  return fetch(`/devices/${name}`, { method, headers, signal: AbortSignal.timeout(60_000) });
}

/** @param {Response} response */
async function jsonOf(response) {
  const json = await response.json();
  if (!response.ok) throw new Error(json.detail);
  return json;
}

/**
 * Changes only the new and changed messages, so that a screen reader does not repeat the others. Scrolls only if the
 * reader is at the end.
 *
 * @param {Account} account
 */
function showMessages(account) {
  const list = element("messages");
  const atEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 2;
  const messages = new Map(texts.messages().map((message) => [store.keyOf(account, message), message]));
  const waiting = [...messages.values()].filter(({ state }) => state === "sending");
  const full = new Set(waiting.filter(({ messageId }) => delayedByFullMailbox.has(messageId)).map(({ peer }) => peer));
  element("waiting").hidden = connected || waiting.length === 0 || !receiving;
  [...list.children].filter(({ id }) => !messages.has(id)).forEach((item) => item.remove());
  let next = list.firstChild;
  for (const [id, message] of messages) {
    const item = document.getElementById(id) ?? Object.assign(create("article", ""), { id });
    if (item !== next) list.insertBefore(item, next);
    next = item.nextSibling;
    const caption = captionOf(message, full.has(message.peer));
    if (item.dataset.caption === caption) continue;
    const time = new Date(message.at).toLocaleTimeString([], { timeStyle: "short" });
    item.className = message.state;
    item.dataset.caption = caption;
    item.replaceChildren(create("small", `${time} · ${caption}`), create("p", message.text));
    if (message.state === "failed") {
      const onclick = () => texts.remove(message).catch(showError);
      item.append(Object.assign(create("button", "Remove"), { className: "quiet", onclick }));
    }
  }
  if (atEnd) list.scrollTop = list.scrollHeight;
}

/**
 * @param {Message} message
 * @param {boolean} full whether the mailbox of its peer is full
 */
function captionOf({ state, peer, failure }, full) {
  return {
    sending: `Sending to ${peer}…${full ? " The mailbox is full. This page tries again." : ""}`,
    sent: `Sent to ${peer}`,
    failed: `Not sent to ${peer}. ${failure}`,
    received: `From ${peer}`,
    unverified: peer ? `From an unknown sender who claims to be ${peer}` : "From an unknown sender",
  }[state];
}

/** @param {"Connecting" | "Online" | "Offline"} status */
function showStatus(status) {
  element("status").textContent = element("status").dataset.status = status;
}

/** @param {unknown} error */
function showError(error) {
  element("error").textContent = error instanceof Error ? error.message : String(error);
}

/**
 * @param {string} form
 * @param {() => unknown} action
 */
function onSubmit(form, action) {
  element(form).onsubmit = (event) => {
    event.preventDefault();
    element("error").textContent = "";
    Promise.resolve().then(action).catch(showError);
  };
}

/**
 * @param {string} tag
 * @param {string} textContent
 */
function create(tag, textContent) {
  return Object.assign(document.createElement(tag), { textContent });
}
