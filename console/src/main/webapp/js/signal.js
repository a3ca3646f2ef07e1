import { useEffect, useState } from "preact/hooks";

/**
 * A value that components can watch.
 *
 * @template V
 */
export class Signal {
  /** @type {Set<() => void>} */
  #watchers = new Set();

  /** @param {V} value */
  constructor(value) {
    this.value = value;
  }

  /** @param {V} value */
  set(value) {
    this.value = value;
    this.#watchers.forEach((watcher) => watcher());
  }

  /**
   * Calls a function after each change. Returns the function that ends this.
   *
   * @param {() => void} watcher
   */
  watch(watcher) {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  /** Returns the value, and renders the calling component again when it changes. */
  use() {
    const [, setSeen] = useState(() => ({ value: this.value }));
    const rendered = this.value;
    useEffect(() => {
      const watcher = () => setSeen({ value: this.value });
      if (rendered !== this.value) watcher();
      return this.watch(watcher);
    }, []);
    return this.value;
  }
}
