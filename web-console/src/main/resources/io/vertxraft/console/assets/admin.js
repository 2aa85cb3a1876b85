// The Admin tab.

import { byId, h, show, table } from './dom.js';
import { duration } from './format.js';
import { membership } from './membership.js';
import { Polled } from './polled.js';
import { when, zone } from './time.js';
import { WhatIf } from './whatif.js';

const SETTINGS_MS = 10000;
const AUDIT_MS = 30000;
const KINDS = { raft: 'Operations', app: 'Application', demo: 'Fault injection (demo)' };
/** These have their own controls elsewhere. */
const PLACED = ['members', 'cancel-members', 'read-only', 'settings', 'skip-entry'];
/** The units that a setting's name implies, largest first. */
/** @type {[RegExp, [string, number][]][]} */
const UNITS = [
  [/Ms$/, [['d', 86400000], ['h', 3600000], ['min', 60000], ['s', 1000], ['ms', 1]]],
  [/Bytes/, [['GiB', 2 ** 30], ['MiB', 2 ** 20], ['KiB', 2 ** 10], ['B', 1]]],
  [/Percent$/, [['%', 1]]],
];
const AUDIT_COLUMNS = [['Time'], ['User', 'wrap'], ['Action', 'wrap'], ['Outcome'], ['Result', 'wrap'], ['Took', 'number']];

export function operation(key, title, description, button) {
  return h('li', { 'data-key': key }, h('div', {}, h('b', {}, title), h('p', { class: 'muted' }, description)), button);
}

function operations(page, frame) {
  const { actions, tables } = page.capabilities;
  const placed = [...PLACED, ...tables.flatMap((one) => [...one.rowActions, ...one.tableActions])];
  if (frame.summary?.finalizationPending !== true) {
    placed.push('finalize-upgrade');
  }
  if (frame.leaderId) {
    placed.push('bootstrap');
  }
  const isReadOnly = frame.summary?.readOnly === true;
  const mode = page.actions.button(isReadOnly ? 'read-only:off' : 'read-only:on', isReadOnly ? 'Leave read-only mode' : 'Enter read-only mode');
  return Object.entries(KINDS).map(([kind, title]) => {
    const rows = actions.filter((action) => action.kind === kind && !placed.includes(action.name))
      .map((action) => operation(action.name, action.title, action.description, page.actions.button(action.name)));
    if (kind === 'raft' && mode) {
      rows.unshift(operation('read-only', `Read-only mode: ${isReadOnly ? 'on' : 'off'}`, 'Rejects all writes; reads continue.', mode));
    }
    return rows.length > 0 && h('div', { class: 'operations', 'data-key': kind }, h('h2', {}, title), h('ul', {}, rows));
  });
}

/** Nested settings as [dotted name, value]. */
function flattened(settings, prefix) {
  return Object.entries(settings).flatMap(([name, value]) =>
    (value !== null && typeof value === 'object' ? flattened(value, `${prefix}${name}.`) : [[prefix + name, value]]));
}

/** A value in the largest unit that keeps it exact, so that the action accepts the text unchanged. */
function settingText(name, value) {
  const units = UNITS.find(([pattern]) => pattern.test(name))?.[1];
  if (!units || !Number.isSafeInteger(value)) {
    return String(value);
  }
  const [unit, size] = units.find(([, one]) => value >= one && value % one === 0) ?? units.at(-1);
  return `${value / size} ${unit}`;
}

/** One row per setting. Members are named only where they differ. */
function settingRows(members, actions) {
  const holders = new Map();
  for (const [nodeId, settings] of members) {
    for (const [name, value] of flattened(settings, '')) {
      const values = holders.get(name) ?? new Map();
      const text = settingText(name, value);
      holders.set(name, values.set(text, [...values.get(text) ?? [], nodeId]));
    }
  }
  return [...holders].map(([name, values]) => ({
    key: name,
    cells: [
      h('code', {}, name),
      [...values].map(([text, nodeIds]) => (values.size > 1 ? `${text} (${nodeIds.join(', ')})` : text)).join('; '),
      actions.button('settings:one', ['Change', h('span', { class: 'hidden-text' }, ` ${name}`)], { name }),
    ],
  }));
}

function settingsCard({ answer, problem }, actions) {
  const members = Object.entries(answer?.members ?? {}).map(([nodeId, settings]) => [nodeId, settings ?? { error: 'not reported' }]);
  const rows = settingRows(members.filter(([, settings]) => !settings.error), actions);
  return [
    h('h2', {}, 'Runtime settings'),
    problem && h('p', { class: 'problem' }, problem),
    rows.length > 0 && table('Settings', [['Setting'], ['Value', 'wrap'], ['Actions', 'row-menu']], rows, 'compact'),
    members.filter(([, settings]) => settings.error)
      .map(([nodeId, { error }]) => h('p', { class: 'source muted' }, `Not known for ${nodeId}: ${error}`)),
  ];
}

function filesCard({ capabilities: { endpoints } }) {
  const url = location.origin + location.pathname;
  return [
    h('h2', {}, 'Diagnostics and backup'),
    h('ul', { class: 'operations' },
      endpoints.includes('diagnostics.zip') && operation('save', 'Diagnostic bundle',
        'Status, history, events and options, without log entries or secrets.',
        h('a', { id: 'save', class: 'button', href: 'api/v1/diagnostics.zip', download: true }, 'Download bundle')),
      operation('open', 'Saved bundle', 'Shows a bundle in this page. You can also drop the file here.',
        h('button', { class: 'button', type: 'button', 'data-act': 'open' }, 'Open bundle')),
      endpoints.includes('backup') && operation('backup', 'Backup',
        ['raftctl streams a backup from the running group to a file, and verifies it:',
          h('code', { class: 'command' }, `raftctl backup backup.zip --url ${url}`)], null)),
    endpoints.includes('state') && h('p', { class: 'source muted' }, 'API: ', ['state', 'health', 'events', 'text'].map((name, i) =>
      [i > 0 && ', ', h('a', { href: `api/v1/${name}` }, name)])),
  ];
}

function auditRow(entry) {
  const parameters = Object.entries(entry.parameters ?? {}).filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${value}`).join(' ');
  return {
    key: `${entry.sequence} ${entry.timeMs}`,
    cells: [
      when(entry.timeMs),
      entry.who ?? 'unknown',
      h('span', {}, h('b', {}, entry.action), ' ', h('code', {}, parameters)),
      h('span', { class: `tag ${{ DONE: 'ok', ABORTED: '' }[entry.outcome] ?? 'bad'}` }, String(entry.outcome).toLowerCase()),
      entry.text ?? '', duration(entry.durationMs),
    ],
  };
}

export function auditCard(entries, problem) {
  return [
    h('h2', {}, 'Audit log'),
    problem && h('p', { class: 'problem' }, problem),
    entries?.length === 0 && h('p', { class: 'empty muted' }, 'No action has been requested through this member.'),
    entries?.length > 0 && table('Audit entries, newest first', AUDIT_COLUMNS, entries.toReversed().map(auditRow)),
  ];
}

/** Why the user cannot act, or null. */
export function restriction({ bundle = null, capabilities: { actions, access }, travel = { isLive: true } }) {
  if (bundle) {
    return null;
  }
  if (actions.length > 0) {
    return travel.isLive ? null : 'You are looking at the past. Select Live to run actions.';
  }
  return access?.authentication && access.role !== 'admin'
    ? `You are signed in as ${access.user} with the role ${access.role}. Actions and the audit log need the role admin.`
    : 'Actions are disabled on this console.';
}

export class Admin {
  constructor(page) {
    this.page = page;
    this.whatIf = new WhatIf(page);
    this.settings = new Polled(() => page.schedule());
    this.audit = new Polled(() => page.schedule());
    this.auditNewest = null;
    this.auditDrawn = [];
  }

  enter() {
    this.whatIf.polled.clear();
    this.expire();
  }

  expire() {
    this.settings.expire();
    this.audit.expire();
  }

  draw(frame) {
    const { page } = this;
    const { endpoints } = page.capabilities;
    const card = (id, content) => {
      byId(id).hidden = !content || !content.some(Boolean);
      show(byId(id), content);
    };
    const note = restriction(page);
    show(byId('admin-note'), note && h('p', { class: 'strip' }, note));
    card('membership', membership(frame, page.actions));
    card('what-if', endpoints.includes('what-if') && this.whatIf.content(frame));
    card('settings', endpoints.includes('settings') && settingsCard(this.settings.poll('settings', {}, SETTINGS_MS), page.actions));
    card('actions', operations(page, frame));
    card('files', filesCard(page));
    this.drawAudit();
  }

  drawAudit() {
    const { bundle, capabilities, newest } = this.page;
    const isServed = capabilities.endpoints.includes('audit');
    if (newest.auditNewest !== this.auditNewest) {
      this.auditNewest = newest.auditNewest;
      this.audit.expire();
    }
    const { answer, problem } = isServed ? this.audit.poll('audit', {}, AUDIT_MS) : { answer: { entries: bundle?.audit }, problem: null };
    byId('audit').hidden = !isServed && !(bundle?.audit.length > 0);
    const drawn = [answer?.entries, problem, zone()];
    if (drawn.some((part, i) => part !== this.auditDrawn[i])) {
      this.auditDrawn = drawn;
      show(byId('audit'), auditCard(answer?.entries, problem));
    }
  }
}
