// The tasks in the Rows tab: their columns, and the buttons and the dialog that retry or remove one task or a list.

import { post } from './api.js';
import { byId, h } from './dom.js';
import { plural } from './format.js';
import { indented } from './jsontree.js';
import { done, failure, onConfirm, Outcome } from './outcome.js';
import { when } from './time.js';

const FAILED = 'raft.tasks.failed';
const BATCH = 500;
const TEXT_CHARS = 300;
const STATES = { WAITING: 'Waiting', RUNNING: 'Running', APPLYING: 'Result waits', FAILED: 'Failed' };

const tasks = (number) => plural(number, 'task', 'tasks');
const below = (text) => text && h('div', { class: 'muted' }, text);
const cut = (text) => (text?.length > TEXT_CHARS ? `${text.slice(0, TEXT_CHARS)}…` : text);

function nextRun({ waitsForKey, dueAtMs }) {
  return waitsForKey ? 'next run after the earlier tasks of its key' : dueAtMs && `next run ${when(dueAtMs)}`;
}

/** The columns of rows that describe their tasks, each with a title, a class and a cell. */
export const TASK_COLUMNS = [
  ['Task', 'wrap task-cell', ({ task }) => h('div', {}, h('div', {}, h('b', {}, task.tag), task.key !== null && [', key ', h('code', {}, task.key)]),
    h('code', { class: 'task-id' }, task.id), task.value && h('code', { class: 'json preview muted' }, cut(task.value)))],
  ['State', 'wrap task-cell', ({ task }) => h('div', {}, `${STATES[task.state]}, ${plural(task.attempts, 'attempt', 'attempts')}`,
    below(task.sinceMs && `since ${when(task.sinceMs)}`), below(nextRun(task)))],
  ['Last failure', 'wrap task-cell', ({ task }) => (task.error === null ? '–'
    : h('div', {}, task.error || 'Not recorded, because the state was full', below(task.failedAtMs && when(task.failedAtMs))))],
];

/** The buttons for a selection, which is `data-row` or `data-tag`, or else the search. Only a failed task can be retried. */
export function taskButtons(container, selection, suffix = '') {
  return h('span', { class: 'task-buttons' }, [container === FAILED && 'Retry', 'Remove'].filter(Boolean).map((verb) => h('button',
    { class: 'button', type: 'button', 'data-act': 'rows-tasks', 'data-verb': verb, 'aria-haspopup': 'dialog', ...selection },
    `${verb}${suffix}…`)));
}

/** A line for each tag that has tasks in a container. During a search, one line for its result instead. */
export function taskTags(container, isWritable, found) {
  if (container?.tags && found !== undefined) {
    return found?.total > 1 && h('li', { 'data-key': ':' }, h('span', {}, `${tasks(found.total)} match`),
      isWritable && taskButtons(found.container, {}, ' all'));
  }
  return (container?.tags ?? []).filter(({ rows }) => rows > 0).map(({ tag, rows }) => h('li', { 'data-key': tag },
    h('span', {}, h('code', {}, tag), `: ${tasks(rows)}`), isWritable && taskButtons(container.name, { 'data-tag': tag }, ' all')));
}

/** Returns the keys of the tasks that a request selects, or null if `goesOn` ends that early. */
async function listKeys(request, goesOn) {
  const keys = [];
  let [after, total] = [null, Infinity];
  do {
    const page = await post('rows/read', { ...request, after, limit: 1000 });
    keys.push(...page.rows.map(({ key }) => key));
    [after, total] = [page.next, Math.min(total, page.total)];
    if (!goesOn(`Counting: ${tasks(keys.length)} so far.`)) {
      return null;
    }
  } while (after && keys.length < total);
  return keys;
}

export class TaskDialog {
  constructor(changed) {
    this.changed = changed;
    this.outcome = new Outcome(byId('task-outcome'));
    /** The change that the dialog has shown last. */
    this.change = null;
    onConfirm(byId('task-confirm'), () => this.run());
  }

  /** Asks before `verb` is applied to a row, or else to the tasks that a tag or the search selects now. */
  async open(container, { verb, tag }, row, search) {
    const kind = container === FAILED ? 'failed' : 'waiting';
    const title = row ? `${verb} the ${kind} task ${row.key}` : `${verb} ${kind} tasks${tag ? ` of ${tag}` : ''}`;
    const change = { verb, title, container, keys: row ? [row.key] : null };
    this.change = change;
    byId('task-title').textContent = row ? `${verb} this ${kind} task?` : `${title}?`;
    byId('task-about').textContent = verb === 'Retry' ? 'A retried task is due at once, and has all its attempts again.'
      : `A removal cannot be undone.${container === FAILED ? '' : ' A running attempt continues, but its result is discarded.'}`;
    Object.assign(byId('task-json'), { hidden: !row, textContent: row && `${row.key}\n${indented(row.task?.value ?? row.value)}` });
    Object.assign(byId('task-confirm'), { hidden: !row, textContent: verb });
    this.outcome.clear();
    byId('task').showModal();
    if (!row) {
      await this.count(change, { container, ...tag ? { prefix: `${tag}:` } : search });
    }
  }

  async count(change, request) {
    const say = (result) => {
      const isShown = this.change === change && byId('task').open;
      if (isShown) {
        this.outcome.say(result);
      }
      return isShown;
    };
    try {
      change.keys = await listKeys(request, (text) => say({ kind: 'muted', text }));
      const listed = change.keys && tasks(change.keys.length);
      if (listed && say({ kind: '', text: `This changes ${listed}. Tasks that arrive from now on stay as they are.` })) {
        Object.assign(byId('task-confirm'), { hidden: change.keys.length === 0, textContent: `${change.verb} ${listed}` });
      }
    } catch (problem) {
      say({ kind: 'critical', label: 'Failed', text: problem.message });
    }
  }

  /** Closing the dialog stops the change after the current batch. */
  async run() {
    const { verb, title, container, keys } = this.change;
    let [changed, from, after] = [0, 0, null];
    const total = () => `${verb === 'Retry' ? 'Retried' : 'Removed'} ${tasks(changed)}`;
    byId('task-leave').focus();
    byId('task-confirm').hidden = true;
    await this.outcome.send(title, async (progress) => {
      try {
        while (progress(`${total()} so far. Close this dialog to stop after the current batch.`)) {
          const batch = await post(`rows/${verb.toLowerCase()}-tasks`, { container, keys: keys.slice(from, from + BATCH), after });
          [changed, from, after] = [changed + batch.tasks, batch.next ? from : from + BATCH, batch.next];
          if (from >= keys.length) {
            return done(`${total()}.${changed < keys.length ? ` ${tasks(keys.length - changed)} had left the list.` : ''}`);
          }
        }
        return { kind: 'warning', label: 'Stopped', text: `${total()}. The others are unchanged.` };
      } catch (problem) {
        return { ...failure(problem), text: `${problem.message}${changed > 0 ? `. ${total()} before that.` : ''}` };
      }
    });
    this.changed();
  }
}
