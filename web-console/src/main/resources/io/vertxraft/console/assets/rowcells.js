// The texts that are derived from a row's key and value.

import { duration } from './format.js';
import { component } from './jsontree.js';
import { when } from './time.js';

/** The component of a row that an index names, such as `address.city`, `key.article` or `value`. */
export function indexed(row, path) {
  const names = path.split('.');
  const value = row.complete ?? row.value;
  const root = new Map([['key', row.key], ['value', value]]).get(names[0]);
  return component(value, names) ?? (root && component(root, names.slice(1))) ?? '–';
}

/** The write of a timer's row: its tag, and its payload unless a codec has encoded it. Invisible characters are escaped. */
export function scheduledWrite(row) {
  const { tag, payload } = JSON.parse(row.value);
  const escaped = (character) => character.split('').map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join('');
  try {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(atob(payload), (byte) => byte.charCodeAt(0)));
    JSON.parse(json);
    // In valid JSON, these characters are marks between the tokens.
    return `${tag} ${json.replace(/[\t\r]/g, '').trim().replace(/\p{C}/gu, escaped)}`;
  } catch {
    return tag;
  }
}

/** When a timer is due. Its `dueMs` is log time, which only the leader's status relates to the time of day. */
export function due(row, leader) {
  const leftMs = JSON.parse(row.value).dueMs - Number(leader?.attributes?.['raft.logTimeMs']);
  if (Number.isNaN(leftMs)) {
    return 'unknown';
  }
  return leftMs > 0 ? `${when(leader.timeMs + leftMs)}, in ${duration(leftMs)}` : 'now';
}
