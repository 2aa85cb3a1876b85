// Builds element trees and patches the live DOM to match them. Data from members goes only into text nodes and
// attributes, never into markup.

import { withNames } from './names.js';

const SVG = 'http://www.w3.org/2000/svg';
/** Names inside these elements are not shortened. */
const VERBATIM = ['PRE', 'CODE'];

/** A text node with long names shortened. The full text becomes the tooltip. */
function textIn(element, text) {
  const shown = VERBATIM.includes(element.nodeName) ? text : withNames(text);
  if (shown !== text && !element.hasAttribute('title')) {
    element.setAttribute('title', text);
  }
  return document.createTextNode(shown);
}

function build(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value !== null && value !== undefined && value !== false) {
      element.setAttribute(name, value === true ? '' : String(value));
    }
  }
  for (const child of children.flat(Infinity)) {
    if (child !== null && child !== undefined && child !== false) {
      element.append(child instanceof Node ? child : textIn(element, String(child)));
    }
  }
  return element;
}

/**
 * An element of index.html.
 * @returns {any}
 */
export function byId(id) {
  return document.getElementById(id);
}

/** An HTML element. */
export function h(tag, attributes, ...children) {
  return build(document.createElement(tag), attributes, children);
}

/** An SVG element. */
export function s(tag, attributes, ...children) {
  return build(document.createElementNS(SVG, tag), attributes, children);
}

/**
 * A table whose first column names the rows. On a phone each row becomes a card.
 *
 * @param columns [title, class] of each column; the title of the class `row-menu` is only for screen readers
 * @param rows the key, cells and attributes of each row
 */
export function table(label, columns, rows, kind = null) {
  const cell = (content, i) => (i === 0
    ? h('th', { scope: 'row', class: columns[0][1] }, content)
    : h('td', { class: columns[i][1], 'data-label': columns[i][0] }, content));
  return h('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': label },
    h('table', { class: kind },
      h('thead', {}, h('tr', {}, columns.map(([title, name]) =>
        h('th', { scope: 'col', class: name }, name === 'row-menu' ? h('span', { class: 'hidden-text' }, title) : title)))),
      h('tbody', {}, rows.map((row) => h('tr', { 'data-key': row.key, ...row.attributes }, row.cells.map(cell))))));
}

/**
 * Makes the children of `parent` equal to `wanted`, keeping elements that stay the same kind, so that
 * focus, selection, scroll position and open details survive.
 */
export function show(parent, ...wanted) {
  const holder = document.createDocumentFragment();
  holder.append(...wanted.flat(Infinity).filter((child) => child instanceof Node));
  const focused = document.activeElement;
  morphChildren(parent, holder);
  // Moving an element, as when a row becomes a problem row, takes the focus from it.
  if (document.activeElement !== focused && focused instanceof HTMLElement && focused.isConnected) {
    focused.focus({ preventScroll: true });
  }
}

function keyOf(node) {
  return node.nodeType === Node.ELEMENT_NODE ? node.getAttribute('data-key') : null;
}

function isSameKind(a, b) {
  return a.nodeType === b.nodeType && a.nodeName === b.nodeName && keyOf(a) === keyOf(b);
}

function morphChildren(live, wanted) {
  const keyed = new Map();
  for (const child of live.childNodes) {
    const key = keyOf(child);
    if (key !== null) {
      keyed.set(key, child);
    }
  }
  let cursor = live.firstChild;
  for (const next of [...wanted.childNodes]) {
    const key = keyOf(next);
    const match = key === null ? cursor : keyed.get(key);
    if (match && isSameKind(match, next)) {
      keyed.delete(key);
      if (match === cursor) {
        cursor = cursor.nextSibling;
      } else {
        live.insertBefore(match, cursor);
      }
      morph(match, next);
    } else {
      live.insertBefore(next, cursor);
    }
  }
  while (cursor) {
    const after = cursor.nextSibling;
    cursor.remove();
    cursor = after;
  }
}

function morph(live, wanted) {
  if (live.nodeType !== Node.ELEMENT_NODE) {
    if (live.nodeValue !== wanted.nodeValue) {
      live.nodeValue = wanted.nodeValue;
    }
    return;
  }
  for (const { name } of [...live.attributes]) {
    // Keep the user's choice of open details and menus.
    if (!wanted.hasAttribute(name) && name !== 'open' && name !== 'aria-expanded') {
      live.removeAttribute(name);
    }
  }
  for (const { name, value } of wanted.attributes) {
    if (live.getAttribute(name) !== value) {
      live.setAttribute(name, value);
    }
  }
  morphChildren(live, wanted);
}

/** Returns a URL without its fragment if it is http or https, which excludes javascript: URLs; otherwise null. */
export function webAddress(address) {
  try {
    const url = new URL(address, location.href);
    return address && ['http:', 'https:'].includes(url.protocol) ? url.href.split('#')[0] : null;
  } catch {
    return null;
  }
}
