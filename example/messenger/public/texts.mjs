// Sends the texts of a device through the outbox of the client, which all tabs of this device share.
import { IndexedDbStore } from "../../../client/js/indexeddb-store.mjs";
import { Outbox } from "../../../client/js/outbox.mjs";
import { RestanteError } from "../../../client/js/restante-device.mjs";
import * as store from "./store.mjs";

/** @import { StoredSubmit } from "../../../client/js/outbox.mjs" */
/** @import { Device } from "../../../client/js/restante-device.mjs" */
/** @import { Account, Message } from "./store.mjs" */

/** The limit that sign-up.mjs gives each mailbox. */
const MAX_BODY_BYTES = 4_096;
/** A tab moves its own texts into the outbox within this time, unless it is closed. */
const ADOPTION_MILLIS = 1_000;

export class Texts {
  #account;
  #outbox;
  #onChange;
  /** @type {StoredSubmit[]} */
  #submits = [];
  #handOver = Promise.resolve();
  /** @type {Promise<void> | undefined} */
  #adoption;

  /**
   * @param {Device} device
   * @param {Account} account
   * @param {() => void} onChange
   */
  constructor(device, account, onChange) {
    this.#account = account;
    this.#onChange = onChange;
    this.#outbox = new Outbox(device, new IndexedDbStore(`messenger/${account.principalId}`), {
      onSent: (submit) => store.saveMessage(account, { ...toMessage(submit), state: "sent" }),
    });
  }

  /** Reads the outbox, and adds the texts that an earlier page has left in localStorage. */
  async load() {
    await this.#moveToOutbox();
    this.#submits = await this.#outbox.list();
  }

  /** Takes over the texts that another tab has typed, in case this tab is closed before the outbox has them. */
  adopt() {
    return (this.#adoption ??= new Promise((resolve) => setTimeout(resolve, ADOPTION_MILLIS)).then(() => {
      this.#adoption = undefined;
      return this.#moveToOutbox();
    }));
  }

  /** Sends until the device is closed. */
  run() {
    return this.#outbox.run({ onChange: (submits) => this.#show(submits) });
  }

  /** @returns {Message[]} the history with the failed texts in their places, and then the texts that wait */
  messages() {
    const history = store.messages(this.#account);
    const sent = new Set(history.filter(({ state }) => state === "sent").map(({ messageId }) => messageId));
    const unsent = this.#submits.filter(({ messageId }) => !sent.has(messageId)).map(toMessage);
    const isTyped = (/** @type {Message} */ { state }) => state === "sending";
    /** @type {Message[]} */
    const ended = history.filter((message) => !isTyped(message));
    for (const failed of unsent.filter((message) => !isTyped(message))) ended.splice(placeOf(failed, ended), 0, failed);
    return [...ended, ...unsent.filter(isTyped), ...history.filter(isTyped)];
  }

  /**
   * Throws at once if the text is not taken. localStorage has it until the outbox has it, because only localStorage is
   * synchronous: the field can be emptied, and a reload in the next moment loses nothing.
   *
   * @param {string} peer
   * @param {string} text
   */
  send(peer, text) {
    const excess = new Blob([this.#bodyOf(text)]).size - MAX_BODY_BYTES;
    if (excess > 0) throw new Error(`A message can have 4 KiB, and this one has ${excess} bytes more. Shorten it.`);
    const at = new Date().toISOString();
    store.saveMessage(this.#account, { messageId: crypto.randomUUID(), peer, text, at, state: "sending" });
    this.#onChange();
    return this.#moveToOutbox();
  }

  /** @param {Message} message that was not sent */
  async remove(message) {
    store.removeMessage(this.#account, message);
    const submit = this.#submits.find(({ messageId }) => messageId === message.messageId);
    if (submit) await this.#outbox.delete(submit);
    this.#show(await this.#outbox.list());
  }

  async removeAll() {
    for (const submit of await this.#outbox.list()) await this.#outbox.delete(submit);
  }

  /** Keeps the message ids, so a text is stored once, also if two tabs move it or an earlier page has sent it. */
  #moveToOutbox() {
    const move = async () => {
      for (const message of store.messages(this.#account).filter(({ state }) => state === "sending")) {
        const fields = { messageId: message.messageId, contentType: "application/json" };
        try {
          await this.#outbox.submit(message.peer, this.#bodyOf(message.text), fields);
        } catch (error) {
          if (!(error instanceof RestanteError)) throw error;
          store.saveMessage(this.#account, { ...message, state: "failed", failure: reasonOf(error) });
          this.#onChange();
          continue;
        }
        this.#submits = await this.#outbox.list();
        store.removeMessage(this.#account, message);
      }
    };
    return (this.#handOver = this.#handOver.then(move, move));
  }

  /** @param {StoredSubmit[]} submits */
  #show(submits) {
    this.#submits = submits;
    this.#onChange();
  }

  /** @param {string} text */
  #bodyOf(text) {
    return JSON.stringify({ from: this.#account.name, text });
  }
}

/**
 * @param {StoredSubmit} submit
 * @returns {Message}
 */
function toMessage({ messageId, mailbox, storedAt, rejection, text }) {
  const message = { messageId, peer: mailbox, text: JSON.parse(text()).text, at: storedAt };
  return rejection ? { ...message, state: "failed", failure: reasonOf(rejection) } : { ...message, state: "sending" };
}

/**
 * Returns the index at which a text was typed. Received messages have the time of the server, so they only decide
 * between two own texts.
 *
 * @param {Message} text
 * @param {Message[]} messages
 */
function placeOf(text, messages) {
  let place = messages.map(({ sender, at }) => !sender && at <= text.at).lastIndexOf(true) + 1;
  while (place < messages.length && messages[place].at <= text.at) place++;
  return place;
}

/** @param {{code: string, detail: string}} failure */
function reasonOf({ code, detail }) {
  return code === "NOT_FOUND" ? "No device has this name." : detail;
}
