// The buttons and the dialog that retry or remove tasks in the Rows tab: one task, or all of a tag in batches.

import { post } from './api.js';
import { byId, h } from './dom.js';
import { count } from './format.js';
import { indented } from './jsontree.js';
import { failure, onConfirm } from './rowinput.js';

const tasks = (number) => `${count(number)} ${number === 1 ? 'task' : 'tasks'}`;
const isFailed = (container) => container.name === 'raft.tasks.failed';

/** The buttons for a selection, which is `data-row` or `data-tag`. Only a failed task can be retried. */
export function taskButtons(container, selection, suffix = '') {
  return h('span', { class: 'task-buttons' }, [isFailed(container) && 'Retry', 'Remove'].filter(Boolean).map((verb) => h('button',
    { class: 'button', type: 'button', 'data-act': 'rows-tasks', 'data-verb': verb, 'aria-haspopup': 'dialog', ...selection },
    `${verb}${suffix}…`)));
}

/** A line for each tag that has tasks in a container. */
export function taskTags(container, isWritable) {
  return (container?.tags ?? []).filter(({ rows }) => rows > 0).map(({ tag, rows }) => h('li', { 'data-key': tag },
    h('span', {}, h('code', {}, tag), `: ${tasks(rows)}`), isWritable && taskButtons(container, { 'data-tag': tag }, ' all')));
}

export class TaskDialog {
  constructor(changed) {
    this.changed = changed;
    /** The change that the dialog has shown last. */
    this.change = null;
    onConfirm(byId('task-confirm'), () => this.run());
  }

  /** Asks before `verb` is applied to a row, or else to all tasks of a tag. */
  open(container, { verb, tag }, row) {
    this.change = { verb, body: { container: container.name, key: row?.key, tag } };
    const kind = isFailed(container) ? 'failed' : 'waiting';
    byId('task-title').textContent = row ? `${verb} this ${kind} task?` : `${verb} all ${kind} tasks of ${tag}?`;
    byId('task-about').textContent = verb === 'Retry' ? 'A retried task is due at once, and has all its attempts again.'
      : `A removal cannot be undone.${isFailed(container) ? '' : ' A running attempt continues, but its result is discarded.'}`;
    Object.assign(byId('task-json'), { hidden: !row, textContent: row && `${row.key}\n${indented(row.value)}` });
    Object.assign(byId('task-confirm'), { hidden: false, textContent: row ? verb : `${verb} all` });
    byId('task-outcome').hidden = true;
    byId('task').showModal();
  }

  /** Closing the dialog stops the change after the current batch. */
  async run() {
    const { change } = this;
    const isShown = () => change === this.change && byId('task').open;
    const say = (kind, text) => isShown()
      && Object.assign(byId('task-outcome'), { hidden: false, className: `outcome ${kind}`, textContent: text });
    let [done, after] = [0, null];
    const progress = () => `${change.verb === 'Retry' ? 'Retried' : 'Removed'} ${tasks(done)}`;
    byId('task-leave').focus();
    byId('task-confirm').hidden = true;
    try {
      do {
        say('', `${progress()} so far. Close this dialog to stop.`);
        const batch = await post(`rows/${change.verb.toLowerCase()}-tasks`, { ...change.body, after });
        [done, after] = [done + batch.tasks, batch.next];
      } while (after && isShown());
      say('ok', `Done. ${progress()}.`);
    } catch (problem) {
      say('bad', done > 0 ? `${progress()}. ${failure(problem)}` : failure(problem));
    }
    this.changed();
  }
}
