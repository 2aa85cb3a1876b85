// Data that is fetched only while it is drawn. A request that fails or stays unanswered is repeated.

import { get, watched } from './api.js';

const RETRY_MS = 2000;
/** The audit log records a denied request, and the browser may ask for credentials. */
const DENIED_RETRY_MS = 60_000;

export class Polled {
  /**
   * @param changed called after each response or failure, and when the next request is due; it must draw the view
   * @param send `get`, or `post` for a read whose parameters are a body
   */
  constructor(changed, send = get) {
    this.changed = changed;
    this.send = send;
    this.pending = null;
    this.timer = 0;
    this.clear();
  }

  /** Forgets the answer, and cancels a pending request. */
  clear() {
    this.key = null;
    this.answer = null;
    /** Why the last request has failed or is overdue, or null. The answer is then an earlier one. */
    this.problem = null;
    this.expire();
  }

  /** Makes the next `poll` fetch again. */
  expire() {
    clearTimeout(this.timer);
    this.pending?.abort();
    this.pending = null;
    this.isDue = true;
  }

  /**
   * Fetches `api/v1/PATH` if the answer is older than the interval, which may be Infinity. A different request discards
   * the old answer.
   */
  poll(path, parameters, intervalMs) {
    const key = JSON.stringify([path, parameters]);
    if (key !== this.key) {
      this.clear();
      this.key = key;
    }
    if (this.isDue) {
      this.fetch(path, parameters, intervalMs);
    }
    return this;
  }

  async fetch(path, parameters, intervalMs) {
    const pending = new AbortController();
    Object.assign(this, { pending, isDue: false });
    const report = (result) => {
      if (this.pending === pending) {
        Object.assign(this, result);
        this.changed();
      }
    };
    let pauseMs = intervalMs;
    const result = await watched(this.send(path, parameters, { signal: pending.signal }), (problem) => report({ problem }))
      .then((answer) => ({ answer, problem: null }), (problem) => {
        pauseMs = [401, 403].includes(problem.status) ? DENIED_RETRY_MS : Math.min(intervalMs, RETRY_MS);
        return { problem: problem.message };
      });
    if (this.pending === pending && pauseMs !== Infinity) {
      this.timer = setTimeout(() => report({ isDue: true }), pauseMs);
    }
    report(result);
  }
}
