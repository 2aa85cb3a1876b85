// The Admin tab of a host's page.

import { auditCard, operation, restriction } from './admin.js';
import { byId, h, show } from './dom.js';
import { count } from './format.js';
import { Polled } from './polled.js';

const AUDIT_MS = 5000;

const withGroup = (entry) => ({ ...entry, parameters: { group: entry.groupId ?? '', ...entry.parameters } });

function rows({ actions, capabilities, newest: { availability: { readOnly }, total, finalizationsPending } }) {
  const mode = readOnly === 0 ? 'off' : `on in ${readOnly === total ? 'all' : `${count(readOnly)} of ${count(total)}`} groups`;
  const listed = (name) => capabilities.actions.filter((action) => action.name === name)
    .map(({ title, description }) => operation(name, title, description, actions.button(name)));
  return [
    operation('read-only', `Read-only mode: ${mode}`, 'Rejects the writes of all groups; reads continue.', h('span', { class: 'toolbar' },
      readOnly < total && actions.button('read-only:on', 'Enter read-only mode'), readOnly > 0 && actions.button('read-only:off', 'Leave read-only mode'))),
    finalizationsPending > 0 && listed('finalize-upgrade'), listed('delete-discarded'), listed('confirm-expiry'),
    listed('remove-keys'), listed('erase-replies'), listed('purge'),
    total === 0 && listed('bootstrap'), listed('create-group'), listed('rebuild-registry'),
    capabilities.endpoints.includes('backup') && operation('backup', 'Backup',
      ['raftctl streams a backup of all groups to a file, and verifies it:',
        h('code', { class: 'command' }, `raftctl backup backup.zip --url ${location.origin + location.pathname}`)], null),
    capabilities.endpoints.includes('restore') && operation('restore', 'Restore a group',
      ['Creates one group from a backup, under a new id or that of a destroyed group:',
        h('code', { class: 'command' }, `raftctl groups restore ID backup.zip --url ${location.origin + location.pathname}`)], null),
    capabilities.endpoints.includes('diagnostics.zip') && operation('save', 'Diagnostic bundle',
      'The status, incidents and recent history of the cluster, without data or secrets.',
      h('a', { class: 'button', href: 'api/v1/diagnostics.zip', download: true }, 'Download bundle')),
  ];
}

export class HostAdmin {
  constructor(page) {
    this.page = page;
    this.audit = new Polled(() => page.schedule());
  }

  draw() {
    const { page } = this;
    const note = restriction({ capabilities: page.capabilities });
    show(byId('host-admin-note'), note && h('p', { class: 'strip' }, note));
    show(byId('host-admin'), h('h2', {}, 'Administration'), h('ul', { class: 'operations' }, rows(page)));
    byId('host-audit').hidden = !page.capabilities.endpoints.includes('audit');
    if (!byId('host-audit').hidden) {
      const { answer, problem } = this.audit.poll('audit', {}, AUDIT_MS);
      show(byId('host-audit'), auditCard(answer?.entries.map(withGroup), problem));
    }
  }
}
