// The form that runs a query, or a write after a confirmation.

import { post } from './api.js';
import { byId, h, show } from './dom.js';
import { indented } from './jsontree.js';
import { failure, fill, onConfirm, onSubmit } from './rowinput.js';

const problemOf = (message) => h('p', { class: 'problem', role: 'alert' }, message);
const isQuery = (call) => call.kind === 'query';

export class CallForm {
  constructor(written) {
    this.written = written;
    this.calls = [];
    byId('call-tag').addEventListener('change', () => this.start());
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
    byId('call-title').textContent = isWritable ? 'Run a query or a write' : 'Run a query';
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
    fill(byId('call-json'), call?.template ?? '{}');
    byId('call-json').parentElement.hidden = !canRun;
    Object.assign(byId('call-run'), { disabled: !canRun, textContent: call && !isQuery(call) ? 'Run…' : 'Run' });
    this.say(call && !canRun && problemOf('This call has a codec instead of JSON: call it from the application.'));
  }

  say(content) {
    show(byId('call-reply'), content);
    byId('call').scrollIntoView({ block: 'nearest' });
    byId('call-reply').scrollIntoView({ block: 'nearest' });
  }

  ask() {
    byId('write-title').textContent = `Run the write ${this.chosen.tag}?`;
    byId('write-json').textContent = byId('call-json').value.trim() || '{}';
    byId('write').showModal();
  }

  async run() {
    const call = this.chosen;
    const controls = [byId('call-tag'), byId('call-run')];
    controls.forEach((control) => { control.disabled = true; });
    const answer = await post('rows/call', { tag: call.tag, json: byId('call-json').value.trim() || null }).catch((problem) => problem);
    if (!isQuery(call)) {
      await this.written();
    }
    controls.forEach((control) => { control.disabled = false; });
    if (document.activeElement === document.body) {
      byId('call-run').focus();
    }
    this.say(answer instanceof Error ? problemOf(failure(answer))
      : [h('p', { class: 'source muted' }, `Done. ${call.tag} has replied:`), h('pre', { tabindex: 0 }, indented(answer.reply))]);
  }
}
