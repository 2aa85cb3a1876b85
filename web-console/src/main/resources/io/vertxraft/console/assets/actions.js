// The dialog that previews and confirms an action. The server's dry run decides whether it can be confirmed.

import { act, dryRun } from './api.js';
import { byId, h, table } from './dom.js';
import { count } from './format.js';
import { FORMS } from './forms.js';
import { done, onConfirm, Outcome } from './outcome.js';
import { Polled } from './polled.js';

/** The pause after typing before the next dry run. */
const TYPING_MS = 350;
const STEPS_MAX = 20;
const DANGEROUS = ['destroy-group', 'decommission', 'stop-replica', 'rebuild-registry', 'delete-discarded', 'confirm-expiry', 'remove-keys', 'erase-replies', 'purge'];

function control(parameter, value, members) {
  const { name, type, placeholder } = parameter;
  const required = parameter.required === true && type !== 'flag';
  const shared = { id: `parameter-${name}`, name, required, 'aria-describedby': parameter.description && `hint-${name}` };
  const choices = { member: members, choice: parameter.choices }[type];
  if (choices) {
    return h('select', shared,
      (!value || !required) && h('option', { value: '' }, placeholder ?? (required ? 'Choose' : 'Default')),
      choices.map((choice) => h('option', { value: choice, selected: choice === value }, choice)));
  }
  return type === 'flag'
    ? h('input', { ...shared, type: 'checkbox', checked: value === true })
    : h('input', {
      ...shared, type: type === 'number' ? 'number' : 'text', value, placeholder, pattern: parameter.pattern,
      autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' });
}

function field(parameter, fixed, members) {
  const { name, title = name, description = '' } = parameter;
  if (Object.hasOwn(fixed, name)) {
    return h('p', { class: 'fixed' }, h('span', {}, title), h('code', {}, fixed[name]));
  }
  return h('p', { class: parameter.type === 'flag' ? 'flag-field' : null },
    h('label', { for: `parameter-${name}` }, title),
    control(parameter, parameter.default ?? '', members),
    description && h('small', { id: `hint-${name}`, class: 'muted' }, description[0].toUpperCase() + description.slice(1)));
}

const tolerance = (failures) => (failures < 0 ? 'no quorum' : count(failures));

/** The quorum before and after, if it changes. */
function effectTable(effect) {
  const rows = [
    ['Voters', count(effect.membersBefore), count(effect.membersAfter)],
    ['Required for a quorum', count(effect.majorityBefore), count(effect.majorityAfter)],
    ['Fault tolerance', tolerance(effect.toleratesBefore), tolerance(effect.toleratesAfter)],
  ];
  return rows.some(([, before, after]) => before !== after)
    && table('Effect on the quorum', [['Quorum'], ['Before', 'number'], ['After', 'number']],
      rows.map((cells) => ({ key: cells[0], cells })), 'compact');
}

/** The first steps of a drain, a decommission or a rebalance. */
function stepTable({ steps = [] }) {
  return steps.length > 0 && table('First steps', [['Group'], ['From'], ['To', 'wrap']], steps.slice(0, STEPS_MAX).map((step, i) =>
    ({ key: i, cells: [step.groupId, step.from ?? 'new replica', [step.to, step.problem].filter(Boolean).join(': ') || 'none'] })), 'compact');
}

/** A failed action may have taken effect in part. */
function resultOf({ outcome, aborted, text, result }) {
  if (result?.shortfall || result?.stopWarning) {
    return { kind: 'warning', label: result.shortfall ? 'Incomplete' : 'Warning', text };
  }
  const [kind, label] = aborted ? ['warning', 'Aborted'] : ['critical', outcome === 'REFUSED' ? 'Refused' : 'Failed'];
  return outcome === 'DONE' ? done(text) : { kind, label, text };
}

export class ActionDialog {
  constructor(page) {
    this.page = page;
    this.dialog = byId('action');
    this.fields = byId('action-fields');
    this.confirm = byId('action-confirm');
    this.accept = byId('action-accept');
    this.outcome = new Outcome(byId('action-outcome'));
    this.form = null;
    this.fixed = {};
    this.preview = new Polled(() => this.drawPreview(), dryRun);
    /** The version of the effect that is shown, which the action carries. */
    this.previewed = null;
    /** Whether the preview replaces one that was confirmed too late. */
    this.isOutdated = false;
    this.timer = 0;
    this.fields.addEventListener('input', () => this.edited(TYPING_MS));
    this.accept.addEventListener('change', () => { this.confirm.disabled = !this.accept.checked; });
    onConfirm(this.confirm, () => this.run());
  }

  /** Returns a form or an action by name, or undefined if the user cannot run it. */
  find(name) {
    const form = Object.hasOwn(FORMS, name) ? FORMS[name] : null;
    const action = this.page.capabilities.actions.find((known) => known.name === (form?.action ?? name));
    return action && (form ?? { ...action, action: name, isDanger: DANGEROUS.includes(name) });
  }

  /** The button that opens the dialog, if the user can run the action. */
  button(name, label, fixed) {
    const form = this.find(name);
    return form && h('button', {
      class: form.isDanger || form.kind === 'demo' ? 'button danger' : 'button', type: 'button', 'data-key': name,
      'data-act': 'action', 'data-action': name, 'data-fixed': fixed && JSON.stringify(fixed), 'aria-haspopup': 'dialog',
      disabled: !this.page.isCurrent }, label ?? form.title);
  }

  /** The menu item that opens the dialog, if the user can run the action. */
  item(name, fixed, label, choices) {
    const form = this.find(name);
    return form && {
      label: `${label ?? form.title}…`, isDanger: form.isDanger || form.kind === 'demo',
      run: this.page.isCurrent ? () => this.open(name, fixed, choices) : null };
  }

  /** Opens the dialog. Parameters that have a value in `fixed` cannot be edited; `choices` narrows the offered members. */
  open(name, fixed, choices = {}) {
    const form = this.find(name);
    const parameters = form.parameters ?? [];
    const members = this.page.newest.nodes.map((node) => node.nodeId).sort();
    this.form = form;
    this.fixed = Object.fromEntries(parameters.map((parameter) => [parameter.name, fixed[parameter.name]])
      .filter(([, value]) => value !== null && value !== undefined));
    byId('action-title').textContent = form.title;
    byId('action-about').textContent = form.description ?? '';
    this.confirm.textContent = form.title;
    this.confirm.className = form.isDanger ? 'button primary danger' : 'button primary';
    this.confirm.hidden = false;
    this.fields.replaceChildren(...parameters.map((parameter) => field(parameter, this.fixed, choices[parameter.name] ?? members)));
    this.dialog.showModal();
    this.fields.querySelector('select, input')?.focus();
    this.edited(0);
  }

  request() {
    const values = { ...this.fixed };
    for (const { type, name, value, checked } of this.fields.querySelectorAll('select, input')) {
      if (type === 'checkbox' || value !== '') {
        values[name] = type === 'checkbox' ? checked : type === 'number' ? Number(value) : value;
      }
    }
    return this.form.request?.(values) ?? values;
  }

  /** Withdraws the preview. */
  reset() {
    clearTimeout(this.timer);
    this.previewed = null;
    this.preview.clear();
    this.confirm.disabled = true;
    this.accept.checked = false;
    byId('action-risk').hidden = true;
  }

  edited(delayMs) {
    this.reset();
    this.isOutdated = false;
    const invalid = this.fields.querySelector(':invalid');
    if (invalid) {
      const name = invalid.labels[0].textContent;
      this.outcome.say({ kind: 'muted', text: invalid.value === '' ? `Fill in “${name}” to preview the effect.` : `“${name}” has the wrong format.` });
    } else {
      this.outcome.say({ kind: 'muted', text: 'Checking the effect' });
      this.timer = setTimeout(() => this.drawPreview(), delayMs);
    }
  }

  /** An effect stays as it is once it is shown, because the user confirms what they have read. */
  drawPreview() {
    if (!this.dialog.open) {
      return;
    }
    const { answer, problem } = this.preview.poll(this.form.action, this.request(), Infinity);
    if (answer === null) {
      this.outcome.say({ kind: 'muted', text: problem ? `Still checking the effect: ${problem}.` : 'Checking the effect' });
    } else if (answer.outcome !== 'DRY_RUN' || answer.effect.refusal) {
      this.outcome.say({ kind: 'critical', label: 'Not possible', text: answer.effect?.refusal ?? answer.error });
    } else {
      this.offer(answer.effect);
    }
  }

  offer(effect) {
    const [kind, label] = this.isOutdated ? ['warning', 'Not run, because the state has changed. The effect now'] : ['', 'Effect'];
    this.outcome.say({ kind, label, text: effect.text, more: [effectTable(effect), stepTable(effect)] });
    this.previewed = effect.version;
    const isRisky = effect.toleratesAfter < effect.toleratesBefore;
    byId('action-risk').hidden = !isRisky;
    byId('action-risk').lastElementChild.textContent
      = `I accept that fault tolerance drops from ${effect.toleratesBefore} to ${tolerance(effect.toleratesAfter)}.`;
    this.confirm.disabled = isRisky;
  }

  async run() {
    const { form: { title, action }, previewed } = this;
    const request = this.request();
    const controls = [...this.fields.querySelectorAll('select, input')];
    this.reset();
    byId('action-close').focus();
    let answer = null;
    const isShown = await this.outcome.send(title, async () => {
      answer = await act(action, request, previewed);
      return resultOf(answer);
    }, controls);
    if (isShown && answer?.outdated) {
      this.isOutdated = true;
      this.drawPreview();
    } else if (isShown && answer?.outcome === 'DONE') {
      this.confirm.hidden = true;
      controls.forEach((one) => { one.disabled = true; });
    }
    this.page.acted();
  }
}
