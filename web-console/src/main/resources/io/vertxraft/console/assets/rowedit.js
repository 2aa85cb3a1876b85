// The dialog that corrects a row. It shows the difference, and sends it only after a confirmation.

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

/** The lines of two values, with those that only one has marked. Lines are matched in order, and commas are left out. */
function difference(before, after) {
  const [old, next] = [before, after].map((json) => (json === null ? [] : indented(json).split('\n').map((text) => text.replace(/,$/, ''))));
  const left = new Map();
  next.forEach((text) => left.set(text, (left.get(text) ?? 0) + 1));
  const lines = [];
  let at = 0;
  const take = () => {
    left.set(next[at], left.get(next[at]) - 1);
    at += 1;
    return next[at - 1];
  };
  for (const text of old) {
    if (left.get(text) > 0) {
      while (next[at] !== text) {
        lines.push(['ins', `+ ${take()}`]);
      }
      lines.push(['span', `  ${take()}`]);
    } else {
      lines.push(['del', `- ${text}`]);
    }
  }
  return [...lines, ...next.slice(at).map((text) => ['ins', `+ ${text}`])];
}

export class RowEditor {
  constructor(changed) {
    this.changed = changed;
    this.container = null;
    this.row = null;
    /** The route and body of the reviewed change, or null while the user edits. */
    this.request = null;
    byId('row-review').addEventListener('click', () => this.review(byId('row-value').value));
    byId('row-remove').addEventListener('click', () => this.review(null));
    byId('row-back').addEventListener('click', () => this.showStep(null));
    byId('row-confirm').addEventListener('click', () => this.confirm());
  }

  /** Opens the dialog for a row of a container, or for a new one. */
  open(container, row) {
    Object.assign(this, { container, row });
    byId('row-title').textContent = `${row ? 'Row' : 'New row'} of ${container.name}`;
    byId('row-key').parentElement.hidden = !container.key;
    Object.assign(byId('row-key'), { value: row?.key ?? '', readOnly: row !== null, placeholder: container.key ?? '' });
    byId('row-value').value = row ? indented(row.value) : '';
    this.showStep(null);
    byId('row').showModal();
  }

  showStep(request) {
    this.request = request;
    const hidden = { 'row-edit': request, 'row-review': request, 'row-remove': request || !this.row, 'row-outcome': true,
      'row-difference': !request, 'row-back': !request, 'row-confirm': !request };
    Object.entries(hidden).forEach(([id, isHidden]) => { byId(id).hidden = Boolean(isHidden); });
    byId('row-key').disabled = request !== null;
    byId('row-confirm').disabled = false;
    byId(request ? 'row-back' : 'row-value').focus();
  }

  say(kind, text) {
    Object.assign(byId('row-outcome'), { hidden: false, className: `outcome ${kind}`, textContent: text });
  }

  showDifference(value) {
    show(byId('row-difference'), difference(this.row?.value ?? null, value).map(([tag, text]) => h(tag, {}, document.createTextNode(text))));
  }

  review(value) {
    try {
      JSON.parse(value);
    } catch (problem) {
      this.say('bad', `The value is not valid JSON: ${problem.message}`);
      return;
    }
    const key = this.container.key ? byId('row-key').value : null;
    const body = { container: this.container.name, key, expected: this.row?.value ?? null };
    this.showStep(value === null ? ['rows/remove', body] : ['rows/put', { ...body, value }]);
    this.showDifference(value);
    byId('row-confirm').textContent = value === null ? 'Remove this row' : 'Store this row';
  }

  async confirm() {
    const { request } = this;
    byId('row-confirm').disabled = true;
    const answer = await post(request[0], request[1]).catch((problem) => problem);
    this.changed();
    if (request !== this.request) {
      return;
    }
    if (answer instanceof Error) {
      this.say('bad', `${Reflect.get(answer, 'isUnknown') ? 'Outcome unknown' : 'Refused'}: ${answer.message}`);
    } else {
      this.showDifference(answer.value ?? null);
      this.say('ok', answer.value ? 'Done. The row is stored as shown.' : 'Done. The row is removed.');
      byId('row-back').hidden = true;
      byId('row-confirm').hidden = true;
      byId('row-close').focus();
    }
  }
}
