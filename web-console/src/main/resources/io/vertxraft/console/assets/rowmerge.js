// Applies an edit to a row that has changed meanwhile.

import { branch, byLabel, pairByName, parse } from './jsontree.js';

/** Whether two objects may be different subtypes of a sealed type, each of which is one component with its name. */
function areAlternatives({ children: own }, { children: theirs }) {
  return own.length === 1 && theirs.length === 1 && own[0].label !== theirs[0].label;
}

function mergedNode(base, edited, current, names, overwritten) {
  if (edited?.text === base?.text) {
    return current;
  }
  if ([base, edited, current].some((node) => node?.bracket !== '{') || areAlternatives(edited, current)) {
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
 * whose other change is `overwritten` by that. A list counts as one component, and so does a value whose subtypes differ.
 */
export function merged(base, edited, current) {
  const overwritten = [];
  return { text: mergedNode(parse(base), parse(edited), parse(current), [], overwritten).text, overwritten };
}
