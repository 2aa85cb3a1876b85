// The messages above every tab. Each stays until the user dismisses it.

import { sign } from './banner.js';
import { byId, h } from './dom.js';

/** Adds a message. Its kind is ok, warning or critical. */
export function notify(kind, text) {
  const dismiss = h('button', { class: 'button', type: 'button' }, 'Dismiss');
  const notice = h('p', { class: `strip ${kind}` }, sign(kind, 18), h('span', {}, text), dismiss);
  dismiss.addEventListener('click', () => notice.remove());
  byId('notice').append(notice);
  notice.scrollIntoView({ block: 'nearest' });
}

export function clearNotices() {
  byId('notice').replaceChildren();
}
