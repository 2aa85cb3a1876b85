// Sends the request of a dialog or form, and shows its outcome. Every request that a user submits goes through here.

import { watched } from './api.js';
import { h, show } from './dom.js';
import { notify } from './notices.js';

const RUNNING = 'It continues if you leave this view.';

/**
 * @typedef {object} Result
 * @property {string} kind ok, warning, critical, muted or the empty string
 * @property {string} [label] such as "Done"
 * @property {string} text
 * @property {any} [more] elements below the text, which a notice leaves out
 */

/** @returns {Result} */
export function done(text, more = null) {
  return { kind: 'ok', label: 'Done', text, more };
}

/**
 * The result of a request that has failed.
 * @returns {Result}
 */
export function failure(problem) {
  return { kind: 'critical', label: problem.isUnknown ? 'Outcome unknown' : 'Refused', text: problem.message };
}

/** Calls back when a button is pressed, but not for the second click of a double click that has revealed the button. */
export function onConfirm(button, confirmed) {
  button.addEventListener('click', (event) => event.detail > 1 || confirmed());
}

export class Outcome {
  /** @param place the element that shows the results */
  constructor(place) {
    this.place = place;
    /** The pending request that owns the place, or null. */
    this.pending = null;
  }

  /** Empties the place. A pending request then reports its result in a notice. */
  clear() {
    this.pending?.enable();
    this.pending = null;
    this.place.hidden = true;
    show(this.place);
  }

  /**
   * Replaces the content of the place, as `clear` does.
   * @param {Result} result
   */
  say(result) {
    this.clear();
    this.draw(result);
  }

  /** @param {Result} result */
  draw({ kind, label, text, more }) {
    Object.assign(this.place, { hidden: false, className: `outcome ${kind}` });
    show(this.place, h('p', {}, label && h('b', {}, `${label}: `), text), more);
    this.place.scrollIntoView({ block: 'nearest' });
  }

  /**
   * Runs a request. The place shows that it is pending, and then its result. If the user has left the place meanwhile,
   * a notice shows the result instead.
   *
   * @param {string} title names the request in a notice
   * @param {(progress: (text: string) => boolean) => Promise<Result>} request sends it. A failure is shown as by
   *   `failure`. `progress` shows a text while the request is pending, and returns whether the user still sees it.
   * @param {any[]} controls disabled while the request owns the place
   * @returns {Promise<boolean>} whether the place shows the result. If not, the caller must leave its view alone.
   */
  async send(title, request, controls = []) {
    this.clear();
    const focused = controls.find((control) => control === document.activeElement);
    const enabled = controls.filter((control) => !control.disabled);
    const pending = { enable: () => enabled.forEach((control) => { control.disabled = false; }) };
    this.pending = pending;
    enabled.forEach((control) => { control.disabled = true; });
    const isShown = () => this.pending === pending && this.place.getClientRects().length > 0;
    const progress = (text) => {
      if (this.pending === pending) {
        this.draw({ kind: 'muted', label: 'Running', text });
      }
      return isShown();
    };
    progress(RUNNING);
    const result = await watched(request(progress), () => progress(`There is no result yet. ${RUNNING}`)).catch(failure);
    const wasShown = isShown();
    if (this.pending === pending) {
      this.say(result);
    }
    if (!wasShown) {
      notify(result.kind, `${title}. ${result.label}: ${result.text}`);
    } else if (document.activeElement === document.body) {
      // Disabling a control takes the focus from it.
      focused?.focus();
    }
    return wasShown;
  }
}
