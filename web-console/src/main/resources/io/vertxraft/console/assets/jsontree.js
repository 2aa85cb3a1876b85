// Formats and parses JSON as tokens, so that no number is rounded.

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

/**
 * The tree of valid JSON. Unlike JSON.parse, it keeps the text of numbers and strings. Each node has its `text`, and its
 * `label` in an object, such as `"id":`. An object or list also has its opening `bracket` and its `children`.
 */
export function parse(json) {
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

export function closing(bracket) {
  return bracket === '{' ? '}' : ']';
}

export function labelled(node) {
  return node.label + node.text;
}

export function branch(label, bracket, children) {
  return { label, text: bracket + children.map(labelled).join(',') + closing(bracket), bracket, children };
}

export function byLabel(object) {
  return new Map(object.children.map((child) => [child.label, child]));
}

/** The JSON of a component with a dotted name, or undefined. No names select the whole value. */
export function component(json, names) {
  return names.reduce((node, name) => node && byLabel(node).get(`"${name}":`), parse(json))?.text;
}

/** Pairs the components of two objects by name. One that only one object has is paired with undefined. */
export function pairByName(before, after) {
  const [old, next] = [before, after].map(byLabel);
  return [...new Set([...old.keys(), ...next.keys()])].map((label) => [old.get(label), next.get(label)]);
}
