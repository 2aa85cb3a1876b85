// Compares two values of a row, and shows their difference.

import { h, show } from './dom.js';
import { closing, indented, labelled, pairByName, parse } from './jsontree.js';

/** The most pairs of list elements that are compared. Longer lists are compared by position. */
const PAIRS_MAX = 1_000_000;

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

/** Shows the difference of two values, scrolled to its first marked line. */
export function showDifference(holder, title, before, after) {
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
