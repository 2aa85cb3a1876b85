// The buttons and the dialog that retry or remove tasks in the Rows tab: one task, or all of a tag in batches.

import { post } from './api.js';
import { byId, h } from './dom.js';
import { plural } from './format.js';
import { indented } from './jsontree.js';
import { done, failure, onConfirm, Outcome } from './outcome.js';

const tasks = (number) => plural(number, 'task', 'tasks');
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
    this.outcome = new Outcome(byId('task-outcome'));
    /** The change that the dialog has shown last. */
    this.change = null;
    onConfirm(byId('task-confirm'), () => this.run());
  }

  /** Asks before `verb` is applied to a row, or else to all tasks of a tag. */
  open(container, { verb, tag }, row) {
    const kind = isFailed(container) ? 'failed' : 'waiting';
    const title = row ? `${verb} the ${kind} task ${row.key}` : `${verb} all ${kind} tasks of ${tag}`;
    this.change = { verb, title, body: { container: container.name, key: row?.key, tag } };
    byId('task-title').textContent = row ? `${verb} this ${kind} task?` : `${title}?`;
    byId('task-about').textContent = verb === 'Retry' ? 'A retried task is due at once, and has all its attempts again.'
      : `A removal cannot be undone.${isFailed(container) ? '' : ' A running attempt continues, but its result is discarded.'}`;
    Object.assign(byId('task-json'), { hidden: !row, textContent: row && `${row.key}\n${indented(row.value)}` });
    Object.assign(byId('task-confirm'), { hidden: false, textContent: row ? verb : `${verb} all` });
    this.outcome.clear();
    byId('task').showModal();
  }

  /** Closing the dialog stops the change after the current batch. */
  async run() {
    const { verb, title, body } = this.change;
    let [changed, after] = [0, null];
    const total = () => `${verb === 'Retry' ? 'Retried' : 'Removed'} ${tasks(changed)}`;
    byId('task-leave').focus();
    byId('task-confirm').hidden = true;
    await this.outcome.send(title, async (progress) => {
      try {
        while (progress(`${total()} so far. Close this dialog to stop after the current batch.`)) {
          const batch = await post(`rows/${verb.toLowerCase()}-tasks`, { ...body, after });
          [changed, after] = [changed + batch.tasks, batch.next];
          if (!after) {
            return done(`${total()}.`);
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
