// Shortens long member names to their distinguishing part. Tooltips and the member report show the full name.

/** Up to this many characters a name is shown as it is. */
const WHOLE = 16;
/** The target length of a shortened name. */
const SHORT = 9;
/** The characters that can occur in a name. */
const PART = 'A-Za-z0-9._-';

let shortened = new Map();
let pattern = null;

function common(names, at) {
  const [first] = names;
  let length = 0;
  while (length < first.length && names.every((name) => at(name, length) === at(first, length))) {
    length += 1;
  }
  return length;
}

/** Removes the common suffix, and as much of the common prefix as needed. */
function distinct(names) {
  const shared = names[0].slice(names[0].length - common(names, (name, i) => name.at(-1 - i)));
  const cut = shared.search(/[._-]/);
  const tail = cut < 0 ? 0 : shared.length - cut;
  const cores = names.map((name) => (tail > 0 && tail < name.length ? `${name.slice(0, -tail)}…` : name));
  const beginning = cores[0].slice(0, common(cores, (name, i) => name[i]));
  const words = [0, ...[...beginning.matchAll(/[._-]+/g)].map((mark) => mark.index)];
  const from = (start) => (start === 0 ? cores : cores.map((name) => `…${name.slice(start)}`));
  return from(words.find((start) => from(start).every((name) => name.length <= SHORT)) ?? words.at(-1));
}

function middleCut(name) {
  return name.length <= WHOLE + 2 ? name : `${name.slice(0, 7)}…${name.slice(-9)}`;
}

/** The names as they are shown, in the same order: all different. */
export function shortNames(names) {
  if (names.every((name) => name.length <= WHOLE)) {
    return names;
  }
  const short = (names.length < 2 ? names : distinct(names)).map(middleCut);
  return new Set(short).size === names.length ? short : names.map((name, i) => `${name.slice(0, 7)}…#${i + 1}`);
}

/** Sets the members whose names are shortened. */
export function setNames(members) {
  const names = members.map((member) => member.nodeId);
  const short = shortNames(names);
  shortened = new Map(names.map((name, i) => [name, short[i]]).filter(([name, cut]) => name !== cut));
  const escaped = [...shortened.keys()].sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[.\\+*?^$()[\]{}|]/g, '\\$&'));
  // A name that is part of an address stays whole.
  pattern = escaped.length === 0 ? null : new RegExp(`(?<![${PART}])(?:${escaped.join('|')})(?![A-Za-z0-9_-]|[${PART}]*:\\d)`, 'g');
}

/** A member's name as it is shown. */
export function nameOf(nodeId) {
  return shortened.get(nodeId) ?? nodeId;
}

/** A sentence with the names as they are shown. */
export function withNames(text) {
  return pattern === null || !text ? text : text.replace(pattern, (name) => shortened.get(name));
}
