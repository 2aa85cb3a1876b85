// Asks the server whether members can be stopped. The answer is refreshed while it is shown.

import { get } from './api.js';
import { sign } from './banner.js';
import { byId, h, show } from './dom.js';
import { Polled } from './polled.js';

const REFRESH_MS = 1000;

/** A host answers "not safe" with an error status. */
function ask(path, parameters, options) {
  return get(path, parameters, options).catch((problem) => (problem.body.safe === false ? problem.body : Promise.reject(problem)));
}

function verdict(page, polled, nodeIds) {
  const box = (kind, text) => h('p', { class: `verdict ${kind}`, role: 'status' }, sign(kind, 18), h('span', {}, text));
  if (!page.isCurrent || nodeIds.length === 0) {
    polled.clear();
    return box('lost', page.isCurrent ? 'Select the members that you want to stop.' : 'This check needs the live state.');
  }
  const [path, name] = page.capabilities.host ? ['safe-to-stop', 'nodes'] : ['what-if', 'down'];
  const { answer, problem } = polled.poll(path, { [name]: nodeIds.join(',') }, REFRESH_MS);
  if (problem || !answer) {
    return box('lost', problem ? `The check failed: ${problem}` : 'Checking');
  }
  return box(answer.safe ? 'ok' : 'critical', answer.text);
}

/** The card of the Admin tab. */
export class WhatIf {
  constructor(page) {
    this.page = page;
    this.polled = new Polled(() => page.schedule());
    this.down = new Set();
  }

  /** Selects or deselects a member; deselects all without one. */
  toggle(nodeId) {
    if (!nodeId) {
      this.down.clear();
    } else if (!this.down.delete(nodeId)) {
      this.down.add(nodeId);
    }
    this.page.schedule();
  }

  content(frame) {
    const all = frame.nodes.map((node) => node.nodeId).sort();
    const down = all.filter((nodeId) => this.down.has(nodeId));
    return [
      h('div', { class: 'card-head' }, h('h2', {}, 'What if members stop?'),
        h('button', { class: 'quiet', type: 'button', 'data-act': 'assume-down' }, 'Reset')),
      h('ul', { class: 'toolbar', 'aria-label': 'Members assumed down' }, all.map((nodeId) => h('li', { 'data-key': nodeId },
        h('button', {
          class: 'button', type: 'button', 'aria-pressed': String(this.down.has(nodeId)), 'data-act': 'assume-down',
          'data-member': nodeId }, nodeId, this.down.has(nodeId) && ': assumed down')))),
      verdict(this.page, this.polled, down),
    ];
  }
}

/** The "Safe to stop?" dialog. */
export class StopCheck {
  constructor(page) {
    this.page = page;
    this.polled = new Polled(() => page.schedule(), ask);
    this.nodeId = null;
  }

  open(nodeId) {
    this.nodeId = nodeId;
    this.polled.clear();
    show(byId('stop-title'), h('span', {}, `Is it safe to stop ${nodeId}?`));
    byId('stop').showModal();
    this.draw();
  }

  draw() {
    if (byId('stop').open) {
      show(byId('stop-body'), verdict(this.page, this.polled, [this.nodeId]),
        h('p', { class: 'source muted' }, 'In scripts: ', h('code', {}, `raftctl safe-to-stop ${this.nodeId}`)));
    }
  }
}
