// The dialog that corrects a row. It shows the difference, and sends it only after a confirmation.

import { post } from './api.js';
import { byId } from './dom.js';
import { done, onConfirm, Outcome } from './outcome.js';
import { scheduledWrite } from './rowcells.js';
import { showDifference } from './rowdiff.js';
import { fill } from './rowinput.js';
import { merged } from './rowmerge.js';

/** A row's value with every component. */
function whole(row) {
  return row?.complete ?? null;
}

/** @returns {import('./outcome.js').Result} */
function notApplied(text) {
  return { kind: 'warning', label: 'Not applied', text };
}

export class RowEditor {
  constructor(changed) {
    this.changed = changed;
    this.outcome = new Outcome(byId('row-outcome'));
    this.container = null;
    this.isNew = false;
    /** The row that the change expects, or null if it must not exist. */
    this.row = null;
    /** The reviewed change, or null while the user edits. Its value is null for a removal. */
    this.change = null;
    byId('row-review').addEventListener('click', () => this.review(byId('row-value').value));
    byId('row-remove').addEventListener('click', () => this.review(null));
    byId('row-back').addEventListener('click', () => this.edit());
    onConfirm(byId('row-confirm'), () => this.confirm());
  }

  /** Opens the dialog for a row of a container, or for a new one. A timer can only be removed. */
  open(container, row) {
    Object.assign(this, { container, row, isNew: row === null });
    byId('row-title').textContent = container.timers ? 'Cancel a timer' : `${row ? 'Row' : 'New row'} of ${container.name}`;
    byId('row-key').parentElement.hidden = !container.key;
    byId('row-key').value = row?.key ?? container.keyTemplate ?? '';
    const hint = container.timers ? `Its write: ${scheduledWrite(row)}` : this.isNew && container.key;
    Object.assign(byId('row-hint'), { hidden: !hint, textContent: hint });
    fill(byId('row-value'), whole(row) ?? container.valueTemplate ?? '');
    byId('row').showModal();
    if (container.timers) {
      this.review(null);
    } else {
      this.edit();
      byId('row-value').setSelectionRange(0, 0);
      byId('row-value').scrollTop = 0;
    }
  }

  /** Shows only the given parts, and focuses the first. A pending change then reports its outcome in a notice. */
  showParts(...parts) {
    this.outcome.clear();
    for (const part of ['edit', 'conflict', 'difference', 'remove', 'review', 'back', 'leave', 'confirm']) {
      byId(`row-${part}`).hidden = !parts.includes(part);
    }
    byId('row-key').readOnly = !this.isNew || this.change !== null;
    byId(`row-${parts[0]}`).focus();
  }

  edit() {
    this.change = null;
    // The key of a new row may be changed, so a conflict with the previous key no longer applies.
    this.row = this.isNew ? null : this.row;
    this.showParts(this.isNew && this.container.key ? 'key' : 'value', 'edit', 'review', this.row && 'remove');
  }

  review(value) {
    try {
      JSON.parse(value);
    } catch (problem) {
      this.outcome.say({ kind: 'critical', text: `The value is not valid JSON: ${problem.message}` });
      return;
    }
    const { key, timers } = this.container;
    this.change = { key: key ? byId('row-key').value : null, value };
    this.showParts(timers ? 'leave' : 'back', 'confirm');
    showDifference(byId('row-difference'), 'Your change', whole(this.row), value);
    const label = value === null ? 'Remove this row' : this.isNew && this.row ? 'Replace this row' : 'Store this row';
    byId('row-confirm').textContent = timers ? 'Cancel this timer' : label;
  }

  async confirm() {
    const { change: { key, value }, container, row } = this;
    const body = { container: container.name, key, expected: row?.value ?? null };
    const title = `${value === null ? 'Remove' : 'Store'} ${key === null ? 'the value' : `the row ${key}`} of ${container.name}`;
    const success = done(value !== null ? 'The row is stored.' : container.timers ? 'The timer is cancelled.' : 'The row is removed.');
    let stored, current;
    const isShown = await this.outcome.send(title, async () => {
      try {
        stored = await (value === null ? post('rows/remove', body) : post('rows/put', { ...body, value }));
        return success;
      } catch (problem) {
        current = currentRow(problem.body);
        throw problem;
      }
    }, [byId('row-confirm')]);
    this.changed();
    if (isShown && stored) {
      this.showParts('leave');
      showDifference(byId('row-difference'), 'Your change', whole(row), whole(stored));
      this.outcome.say(success);
    } else if (isShown && current !== undefined) {
      this.resume(current);
    }
  }

  /** After a conflict, offers the same change again for the current row, which is null if it has been removed. */
  resume(current) {
    const [base, now] = [this.row, current].map(whole);
    const { value } = this.change;
    this.row = current;
    if (value === null && !current) {
      this.showParts('leave');
      const gone = this.container.timers ? 'the timer has already run or been cancelled' : 'the row is already gone';
      this.outcome.say(notApplied(`${gone}.`));
      return;
    }
    const { text, overwritten } = value && base && current && !this.isNew ? merged(base, value, now) : { text: value ?? now, overwritten: [] };
    if (current && !this.isNew) {
      // Also for a removal, because Back leads to this text, and storing it must not undo the other change.
      fill(byId('row-value'), text);
    }
    this.review(value && byId('row-value').value);
    if (base && current) {
      showDifference(byId('row-conflict'), 'Current row, changed meanwhile', base, now);
      showDifference(byId('row-difference'), 'Your change', now, this.change.value);
    }
    const news = !current ? 'the row has been removed meanwhile. Your edit would add it again'
      : !base ? 'this row already exists. Your value would replace it'
        : `the row has changed meanwhile. Your ${value ? 'edit' : 'removal'} now applies to the current row`;
    const loss = overwritten.length > 0 ? `, and overwrites the other change of ${overwritten.join(', ')}` : '';
    this.outcome.say(notApplied(`${news}${loss}. Review it again.`));
  }
}

/** The row that has caused a conflict; null if there is none, and undefined if it cannot be read or there is no conflict. */
function currentRow({ current }) {
  return current && !current.value ? null : current;
}
