// The dialog that corrects a row. It shows the difference, and sends it only after a confirmation. Values are compared
// and merged as trees of their tokens, so that no number is rounded.

import { post } from './api.js';
import { byId, h, show } from './dom.js';

/** A string, a bracket or separator, or any other run of characters. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+|"/gs;

/** JSON with one value per line. Its tokens stay as they are. */
export function indented(json) {
  const tokens = json.match(TOKENS) ?? [];
  let depth = 0;
  const line = (step) => {
    depth = Math.max(0, depth + step);
    return `\n${'  '.repeat(depth)}`;
  };
  return tokens.map((token, i) => {
    if (token === '{' || token === '[') {
      return ['}', ']'].includes(tokens[i + 1]) ? token : token + line(1);
    }
    if (token === '}' || token === ']') {
      return ['{', '['].includes(tokens[i - 1]) ? token : line(-1) + token;
    }
    return token === ',' ? token + line(0) : token === ':' ? ': ' : token;
  }).join('');
}

/** The most pairs of list elements that are compared. Longer lists are compared by position. */
const PAIRS_MAX = 1_000_000;

/**
 * The tree of valid JSON. Unlike JSON.parse, it keeps the text of numbers and strings. Each node has its `text`, and its
 * `label` in an object, such as `"id":`. An object or list also has its opening `bracket` and its `children`.
 */
function parse(json) {
  const tokens = json.match(TOKENS).filter((token) => token !== ',');
  let at = 0;
  const read = () => {
    const label = tokens[at + 1] === ':' ? tokens[at++] + tokens[at++] : '';
    const token = tokens[at++];
    if (token !== '{' && token !== '[') {
      return { label, text: token, bracket: null, children: [] };
    }
    const children = [];
    while (tokens[at] !== '}' && tokens[at] !== ']') {
      children.push(read());
    }
    at += 1;
    return branch(label, token, children);
  };
  return read();
}

function closing(bracket) {
  return bracket === '{' ? '}' : ']';
}

function labelled(node) {
  return node.label + node.text;
}

function branch(label, bracket, children) {
  return { label, text: bracket + children.map(labelled).join(',') + closing(bracket), bracket, children };
}

function byLabel(object) {
  return new Map(object.children.map((child) => [child.label, child]));
}

/** The JSON of a component with a dotted name, or undefined. No names select the whole value. */
export function component(json, names) {
  return names.reduce((node, name) => node && byLabel(node).get(`"${name}":`), parse(json))?.text;
}

/** Pairs the components of two objects by name. One that only one object has is paired with undefined. */
function pairByName(before, after) {
  const [old, next] = [before, after].map(byLabel);
  return [...new Set([...old.keys(), ...next.keys()])].map((label) => [old.get(label), next.get(label)]);
}

/** Pairs the elements of two lists in order, so that the pairs have as much in common as possible. */
function pairByLikeness(old, next) {
  const parts = next.map((node) => new Set(node.children.map(labelled)));
  const own = old.map((node) => node.children.map(labelled));
  const likeness = (i, j) => (old[i].text === next[j].text ? 2 + own[i].length : own[i].filter((part) => parts[j].has(part)).length);
  const best = Array.from({ length: old.length + 1 }, () => new Uint32Array(next.length + 1));
  for (let i = old.length - 1; i >= 0; i -= 1) {
    for (let j = next.length - 1; j >= 0; j -= 1) {
      best[i][j] = Math.max(best[i + 1][j + 1] + likeness(i, j), best[i + 1][j], best[i][j + 1]);
    }
  }
  const pairs = [];
  for (let i = 0, j = 0; i < old.length || j < next.length;) {
    if (i < old.length && j < next.length && best[i][j] === best[i + 1][j + 1] + likeness(i, j)) {
      pairs.push([old[i++], next[j++]]);
    } else {
      pairs.push(i < old.length && best[i][j] === best[i + 1][j] ? [old[i++], undefined] : [undefined, next[j++]]);
    }
  }
  return pairs;
}

function pairByPosition(old, next) {
  return Array.from({ length: Math.max(old.length, next.length) }, (_, i) => [old[i], next[i]]);
}

/** Pairs the elements of two lists. Those that are equal at the start and at the end need no search. */
function pairElements({ children: old }, { children: next }) {
  const shorter = Math.min(old.length, next.length);
  let [start, end] = [0, 0];
  while (start < shorter && old[start].text === next[start].text) {
    start += 1;
  }
  while (start + end < shorter && old.at(-1 - end).text === next.at(-1 - end).text) {
    end += 1;
  }
  const [left, right] = [old, next].map((list) => list.slice(start, list.length - end));
  const same = (node) => [node, node];
  return [...old.slice(0, start).map(same),
    ...(left.length * right.length > PAIRS_MAX ? pairByPosition : pairByLikeness)(left, right),
    ...old.slice(old.length - end).map(same)];
}

function differingLines(old, next, indent) {
  const lines = (tag, sign, node) => (node ? indented(labelled(node)).split('\n') : [])
    .map((text) => [tag, `${sign} ${indent}${text.replace(/,$/, '')}`]);
  if (old?.text === next?.text) {
    return lines('span', ' ', old);
  }
  if (!old?.bracket || old.bracket !== next?.bracket) {
    return [...lines('del', '-', old), ...lines('ins', '+', next)];
  }
  return [['span', `  ${indent}${old.label}${old.label && ' '}${old.bracket}`],
    ...(old.bracket === '{' ? pairByName : pairElements)(old, next).flatMap(([a, b]) => differingLines(a, b, `${indent}  `)),
    ['span', `  ${indent}${closing(old.bracket)}`]];
}

/** The [tag, text] of each line of two values, without commas. The tags del and ins mark what only one of them has. */
export function difference(before, after) {
  return differingLines(before && parse(before), after && parse(after), '');
}

function mergedNode(base, edited, current, names, overwritten) {
  if (edited?.text === base?.text) {
    return current;
  }
  if ([base, edited, current].some((node) => node?.bracket !== '{')) {
    if (current?.text !== base?.text && current?.text !== edited?.text) {
      overwritten.push(names.join('.') || 'the value');
    }
    return edited;
  }
  const old = byLabel(base);
  return branch(edited.label, '{', pairByName(current, edited).map(([theirs, own]) => {
    const { label } = own ?? theirs;
    return mergedNode(old.get(label), own, theirs, [...names, label.slice(1, -2)], overwritten);
  }).filter(Boolean));
}

/**
 * The `text` of the current value, with those components of `edited` that differ from `base`, and the names of those
 * whose other change is `overwritten` by that. A list counts as one component.
 */
export function merged(base, edited, current) {
  const overwritten = [];
  return { text: mergedNode(parse(base), parse(edited), parse(current), [], overwritten).text, overwritten };
}

/** Puts JSON into a text area, and fits the area's height to it. */
export function fill(area, json) {
  area.value = indented(json);
  area.rows = Math.max(4, area.value.split('\n').length + 1);
}

/** The message of a failed correction or call. */
export function failure(problem) {
  return `${problem.isUnknown ? 'Outcome unknown' : 'Refused'}: ${problem.message}`;
}

/** Calls back when a button is pressed, but not for the second click of a double click that has revealed the button. */
export function onConfirm(button, confirmed) {
  button.addEventListener('click', (event) => event.detail > 1 || confirmed());
}

/** The write of a timer's row: its tag, and its payload unless a codec has encoded it. Invisible characters are escaped. */
export function scheduledWrite(row) {
  const { tag, payload } = JSON.parse(row.value);
  const escaped = (character) => character.split('').map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join('');
  try {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(atob(payload), (byte) => byte.charCodeAt(0)));
    JSON.parse(json);
    return `${tag} ${json.trim().replace(/\p{C}/gu, escaped)}`;
  } catch {
    return tag;
  }
}

/** A row's value with every component. */
function whole(row) {
  return row?.complete ?? null;
}

/** Shows the difference of two values, scrolled to its first marked line. */
function showDifference(holder, title, before, after) {
  const lines = difference(before, after);
  const counted = (tag, verb) => {
    const { length } = lines.filter(([each]) => each === tag);
    return length > 0 && `${length} ${length === 1 ? 'line' : 'lines'} ${verb}`;
  };
  const summary = [counted('del', 'removed'), counted('ins', 'added')].filter(Boolean).join(', ') || 'no difference';
  holder.hidden = false;
  show(holder, h('h3', {}, title, ' ', h('span', { class: 'muted' }, summary)),
    h('pre', { class: 'difference', tabindex: 0, role: 'region', 'aria-label': title },
      lines.map(([tag, text]) => h(tag, {}, document.createTextNode(text)))));
  const box = holder.querySelector('pre');
  box.scrollTop = (box.querySelector('del, ins')?.offsetTop ?? 0) - box.clientHeight / 4;
}

export class RowEditor {
  constructor(changed) {
    this.changed = changed;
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

  /** Shows only the given parts, and focuses the first. */
  showParts(...parts) {
    for (const part of ['edit', 'conflict', 'difference', 'outcome', 'remove', 'review', 'back', 'leave', 'confirm']) {
      byId(`row-${part}`).hidden = !parts.includes(part);
    }
    byId('row-key').readOnly = !this.isNew || this.change !== null;
    byId(`row-${parts[0]}`).focus();
  }

  say(kind, text) {
    Object.assign(byId('row-outcome'), { hidden: false, className: `outcome ${kind}`, textContent: text });
    byId('row-outcome').scrollIntoView({ block: 'nearest' });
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
      this.say('bad', `The value is not valid JSON: ${problem.message}`);
      return;
    }
    const { key, timers } = this.container;
    this.change = { key: key ? byId('row-key').value : null, value };
    this.showParts(timers ? 'leave' : 'back', 'confirm');
    showDifference(byId('row-difference'), 'Your change', whole(this.row), value);
    const label = value === null ? 'Remove this row' : this.isNew && this.row ? 'Replace this row' : 'Store this row';
    Object.assign(byId('row-confirm'), { disabled: false, textContent: timers ? 'Cancel this timer' : label });
  }

  async confirm() {
    const { change, container, row } = this;
    const body = { container: container.name, key: change.key, expected: row?.value ?? null };
    byId('row-confirm').disabled = true;
    const answer = await (change.value === null ? post('rows/remove', body) : post('rows/put', { ...body, value: change.value }))
      .catch((problem) => problem);
    const current = answer.body?.code === 'ROW_CHANGED' ? currentRow(answer.body) : undefined;
    this.changed();
    if (change !== this.change) {
      return;
    }
    if (current !== undefined) {
      this.resume(current);
    } else if (answer instanceof Error) {
      this.say('bad', failure(answer));
      byId(container.timers ? 'row-leave' : 'row-back').focus();
    } else {
      this.finish(answer);
    }
  }

  finish(stored) {
    this.showParts('leave');
    showDifference(byId('row-difference'), 'Your change', whole(this.row), whole(stored));
    const removed = this.container.timers ? 'The timer is cancelled.' : 'The row is removed.';
    this.say('ok', `Done. ${stored.value ? 'The row is stored as shown.' : removed}`);
  }

  /** After a conflict, offers the same change again for the current row, which is null if it has been removed. */
  resume(current) {
    const [base, now] = [this.row, current].map(whole);
    const { value } = this.change;
    this.row = current;
    if (value === null && !current) {
      this.showParts('leave');
      const gone = this.container.timers ? 'the timer has already run or been cancelled' : 'the row is already gone';
      this.say('warning', `Not applied: ${gone}.`);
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
    this.say('warning', `Not applied: ${news}${loss}. Review it again.`);
  }
}

/** The row that has caused a conflict; null if there is none, and undefined if it cannot be read. */
function currentRow({ current }) {
  return current && !current.value ? null : current;
}
