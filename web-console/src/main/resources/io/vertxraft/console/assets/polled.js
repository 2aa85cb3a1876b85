// Data that is fetched only while it is drawn.

import { get } from './api.js';

export class Polled {
  /** @param changed called after each response or failure */
  constructor(changed) {
    this.changed = changed;
    this.clear();
  }

  /** Forgets the answer, and ignores a pending one. */
  clear() {
    this.key = null;
    this.answer = null;
    this.problem = null;
    this.pending = null;
    this.dueAt = 0;
  }

  /** Makes the next `poll` fetch again. */
  expire() {
    this.dueAt = 0;
    this.pending = null;
  }

  /** Fetches `api/v1/PATH` if the answer is older than the interval. A different request discards the old answer. */
  poll(path, parameters, intervalMs) {
    const key = JSON.stringify([path, parameters]);
    if (key !== this.key) {
      this.clear();
      this.key = key;
    }
    if (this.pending === null && performance.now() >= this.dueAt) {
      const pending = get(path, parameters).then((answer) => ({ answer, problem: null }), (e) => ({ problem: e.message }));
      this.pending = pending;
      pending.then((result) => {
        if (this.pending === pending) {
          Object.assign(this, result, { pending: null, dueAt: performance.now() + intervalMs });
          this.changed();
        }
      });
    }
    return this;
  }
}
