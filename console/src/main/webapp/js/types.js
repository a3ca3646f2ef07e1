/** The types that many files share. */

/**
 * A JSON object of the REST API. The OpenAPI document has its fields.
 *
 * @typedef {Record<string, any>} Item
 */

/** @typedef {import("preact").ComponentChildren} View */

/**
 * A request of the REST API.
 *
 * @typedef {object} Call
 * @property {string} method
 * @property {string} path below /v1, with its query
 * @property {unknown} [body]
 * @property {Record<string, string>} [headers]
 */

/**
 * An input of a form. Its value is undefined while it is empty, and NaN while its text is not the number that it needs.
 *
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {"text" | "url" | "number" | "decimal" | "size" | "time" | "flag" | "lines"} [type]
 * @property {[string, string][]} [choices] the value and the label of each
 * @property {string[]} [suggestions]
 * @property {string} [hint]
 * @property {number | string | null} [usual] the default of a setting. Null stands for no limit
 * @property {boolean} [required]
 * @property {boolean} [verbatim] true if the text keeps its outer spaces and line breaks
 * @property {boolean} [removable] true if an empty text removes the setting
 * @property {(values: Item) => boolean} [shownIf] false while the other values of a dialog make this field meaningless
 * @property {(value: any, change: (value: any) => void) => View} [editor] replaces the usual input
 */

/**
 * A change that an operator confirms in a dialog. The functions get the values of the fields, and the answer to the
 * preview.
 *
 * @typedef {object} Action
 * @property {string} label the text of the button that opens the dialog
 * @property {string} title
 * @property {Field[]} [fields]
 * @property {number} [firstFields] the number of fields before those that the dialog shows on request
 * @property {Item} [values] the first values of the fields
 * @property {(values: Item) => string | false | undefined} [refusal] says why the action cannot be done with the values
 * @property {(values: Item) => [string, ...string[]] | undefined} [ifProtected] a resource, and the capabilities that
 *     the action needs on it if it has protected parts
 * @property {(values: Item) => Call} [preview] changes nothing, and returns the numbers for the description
 * @property {boolean} [previewOnClick] true if each preview is stored, so it must not run after each key
 * @property {(values: Item, preview: Item) => View} describe says what will happen
 * @property {(values: Item, preview: Item) => Call} call
 * @property {Item | null} [seen] the settings that the page has shown, or null if the action creates them. The server
 *     refuses the call if they have changed since then
 * @property {(values: Item, preview: Item) => string} [button]
 * @property {(values: Item, preview: Item) => boolean} [useless] true if the action would change nothing
 * @property {(call: Call, answers: Item[]) => Call | undefined} [again] returns the next call of a bulk action
 * @property {(answers: Item[]) => View} [result] keeps the dialog open with this result
 * @property {(answer: Item) => View} [instead] says what has happened, if the request has done less than the dialog has
 *     described. The dialog then stays open
 * @property {(values: Item, answer: Item) => string} [next] returns the page to show afterwards
 * @property {{field: string, ifLost: string}} [secret] the field of the answer that is shown only once, and the way to
 *     a new secret if the answer is lost
 * @property {string} [confirmName] the operator must type this name
 * @property {(values: Item) => string[]} [losses] names the data that the values delete. The button is then red
 * @property {boolean} [danger]
 * @property {boolean} [primary]
 */

export {};
