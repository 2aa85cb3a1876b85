// The form that runs a query, or a write after a confirmation.

import { post } from './api.js';
import { byId, h, show } from './dom.js';
import { indented } from './jsontree.js';
import { done, failure, onConfirm, Outcome } from './outcome.js';
import { fill, onSubmit } from './rowinput.js';

const isQuery = (call) => call.kind === 'query';

export class CallForm {
  constructor(written) {
    this.written = written;
    this.outcome = new Outcome(byId('call-reply'));
    this.calls = [];
    byId('call-tag').addEventListener('change', () => this.start());
    // The outcome of a write must not stand under another write.
    byId('call-json').addEventListener('input', () => isQuery(this.chosen) || this.outcome.clear());
    onSubmit(byId('call-form'), () => (isQuery(this.chosen) ? this.run() : this.ask()));
    onConfirm(byId('write-confirm'), () => {
      byId('write').close();
      this.run();
    });
  }

  get chosen() {
    return this.calls.find(({ tag }) => tag === byId('call-tag').value);
  }

  offer(calls, isWritable) {
    const before = this.chosen;
    this.calls = calls.filter((call) => isWritable || isQuery(call));
    const group = (label, members) => members.length > 0
      && h('optgroup', { label, 'data-key': label }, members.map(({ tag }) => h('option', { value: tag, 'data-key': tag }, tag)));
    byId('call').hidden = this.calls.length === 0;
    show(byId('call-title'), document.createTextNode(isWritable ? 'Run a query or a write' : 'Run a query'));
    show(byId('call-tag'), h('option', { value: '' }, 'Choose a call'),
      group('Queries', this.calls.filter(isQuery)), group('Writes', this.calls.filter((call) => !isQuery(call))));
    if (this.chosen?.tag !== before?.tag) {
      this.start();
    }
  }

  /** Shows the template of the chosen call. It is null for a call with a codec. */
  start() {
    const call = this.chosen;
    const canRun = Boolean(call) && call.template !== null;
    this.outcome.clear();
    fill(byId('call-json'), call?.template ?? '{}');
    byId('call-json').parentElement.hidden = !canRun;
    Object.assign(byId('call-run'), { disabled: !canRun, textContent: call && !isQuery(call) ? 'Run…' : 'Run' });
    byId('call').scrollIntoView({ block: 'nearest' });
    if (call && !canRun) {
      this.outcome.say({ kind: 'muted', text: 'This call has a codec instead of JSON: call it from the application.' });
    }
  }

  ask() {
    byId('write-title').textContent = `Run the write ${this.chosen.tag}?`;
    byId('write-json').textContent = byId('call-json').value.trim() || '{}';
    byId('write').showModal();
  }

  async run() {
    const call = this.chosen;
    const send = () => post('rows/call', { tag: call.tag, json: byId('call-json').value.trim() || null }).then(
      ({ reply }) => done(`${call.tag} has replied.`, h('pre', { tabindex: 0 }, indented(reply))),
      // A query changes nothing, so its outcome is never unknown.
      (problem) => ({ ...failure(problem), ...isQuery(call) && { label: 'Failed' } }));
    await this.outcome.send(`Run the ${call.kind} ${call.tag}`, send, [byId('call-tag'), byId('call-run')]);
    if (!isQuery(call)) {
      this.written();
    }
  }
}
