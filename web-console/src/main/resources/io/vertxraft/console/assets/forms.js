// Dialogs that are more specific than the action behind them. A form has the same parts as an entry of
// `capabilities.actions`; `request` turns its values into the parameters of `action`.

const NEW_ID = {
  name: 'id', title: 'Node id', type: 'text', required: true, placeholder: 'n4', pattern: '[A-Za-z0-9._\\-]+',
  description: 'The id with which the new node was started: letters, digits, dots, hyphens and underscores.',
};

const NEW_ADDRESS = {
  name: 'address', title: 'Address', type: 'text', required: true, placeholder: '10.0.0.4:7101',
  pattern: '[^\\s,;=]+:\\d{1,5}(\\/witness)?',
  description: 'Its Raft address as host:port, not its HTTP address. For a witness, append /witness.',
};

const member = (title) => ({ name: 'member', title, type: 'member', required: true });

export const FORMS = {
  'member:add': {
    action: 'members',
    title: 'Add member',
    description: 'Start the new node first, with an empty data directory. It catches up as a learner '
      + 'before it votes.',
    parameters: [NEW_ID, NEW_ADDRESS, {
      name: 'role', title: 'Role', type: 'choice', required: true, choices: ['voter', 'learner'], default: 'voter',
      description: 'A learner receives the log and serves reads, but is not part of the quorum.' }],
    request: ({ id, address, role }) => ({ [role === 'voter' ? 'add' : 'learners']: `${id}=${address}` }),
  },
  'member:replace': {
    action: 'members',
    title: 'Replace member',
    description: 'Adds a new voter and removes a member in one change. The old member may be down. Start the new node first, with '
      + 'an empty data directory.',
    parameters: [member('Member to replace'), { ...NEW_ID, title: 'New node id' }, { ...NEW_ADDRESS, title: 'New address' }],
    request: (values) => ({ remove: values.member, add: `${values.id}=${values.address}` }),
  },
  'member:move': {
    action: 'members',
    title: 'Move member',
    description: 'Gives a member another address. It keeps its role and its data. Correct the option members of all nodes afterwards.',
    parameters: [member('Member to move'), {
      ...NEW_ADDRESS, title: 'New address', pattern: '[^\\s,;=]+:\\d{1,5}', description: 'Its Raft address as host:port, not its HTTP address.' }],
    request: (values) => ({ move: `${values.member}=${values.address}` }),
  },
  'member:remove': {
    action: 'members',
    title: 'Remove member',
    description: 'Keep the node running until the change is done. It can then be shut down.',
    isDanger: true,
    parameters: [member('Member to remove')],
    request: (values) => ({ remove: values.member }),
  },
  'member:promote': {
    action: 'members',
    title: 'Promote to voter',
    description: 'The learner becomes a voter when it has caught up.',
    parameters: [member('Learner'), NEW_ADDRESS],
    request: (values) => ({ add: `${values.member}=${values.address}` }),
  },
  'read-only:on': {
    action: 'read-only',
    title: 'Enter read-only mode',
    description: 'All members reject writes until you leave the mode. Reads continue.',
    isDanger: true,
    request: () => ({ enabled: true }),
  },
  'read-only:off': {
    action: 'read-only',
    title: 'Leave read-only mode',
    description: 'All members accept writes again.',
    request: () => ({ enabled: false }),
  },
  'settings:one': {
    action: 'settings',
    title: 'Change setting',
    description: 'The value applies until the member restarts. Change its configuration too, to keep it.',
    parameters: [
      { name: 'name', title: 'Setting', type: 'text', required: true },
      { name: 'value', title: 'New value', type: 'text', required: true, pattern: '[^,;=]+' },
      { name: 'member', title: 'Apply to', type: 'member', placeholder: 'All members' }],
    request: (values) => ({ set: `${values.name}=${values.value}`, member: values.member }),
  },
};
