// The strips above every tab: the state of the group, a pending membership change, and warnings.

import { h, s } from './dom.js';
import { href } from './route.js';
import { topicOf } from './runbook.js';

const SIGNS = {
  ok: 'M7 12.5l3.5 3.5L17 8.5',
  warning: 'M12 9v5.5M12 18v.2',
  critical: 'M8 8l8 8M16 8l-8 8',
  lost: 'M7 12h.1M12 12h.1M17 12h.1',
};

/** States in which another member's console knows more. */
const UNINFORMED = ['UNKNOWN', 'REMOVED', 'WAITING'];

/** The class of a severity. */
export function kindOf(severity) {
  return { OK: 'ok', CRITICAL: 'critical' }[severity] ?? 'warning';
}

/** An icon whose shape shows the kind too: ok, warning, critical or lost. */
export function sign(kind, size) {
  return s('svg', { class: `sign ${kind}`, viewBox: '0 0 24 24', width: size, height: size, 'aria-hidden': 'true' },
    kind === 'warning'
      ? s('path', { class: 'sign-back', d: 'M12 1.5L23.5 22H.5z' })
      : s('circle', { class: 'sign-back', cx: 12, cy: 12, r: 11 }),
    s('path', { class: 'sign-front', d: SIGNS[kind] }));
}

/** Links to other members' consoles. */
export function consoleLinks(consoles) {
  return consoles.length > 0 && h('p', { class: 'consoles' }, 'Other consoles:',
    consoles.map(({ nodeId, url }) => h('a', { href: url, 'data-key': nodeId }, nodeId)));
}

/** The banner's content. `lines` follow the headline, and `buttons` are on the right. */
export function bannerOf(kind, title, headline, lines, buttons) {
  return [
    h('p', { class: 'banner-state' }, sign(kind, 26), h('strong', {}, title)),
    h('div', { class: 'banner-text' }, h('p', { class: 'headline' }, headline), lines),
    h('p', { class: 'banner-buttons' }, buttons),
  ];
}

/** The server's verdict on a group or a cluster. */
export function verdictOf({ title, severity, cause, effect, nextStep, writes }, lines, buttons) {
  return bannerOf(kindOf(severity), title,
    [h('b', {}, cause), effect && [' ', effect]],
    [nextStep && h('p', { class: 'next' }, h('b', {}, 'Next step: '), nextStep), lines],
    [writes === 'READ_ONLY' && h('span', { class: 'tag role' }, 'Read-only mode'), buttons]);
}

/**
 * The banner of a group.
 *
 * @param meta the time and source of a frame that is not live, or null
 */
export function verdictBanner(frame, meta, consoles, extraButton) {
  const topic = topicOf(frame);
  return verdictOf(frame.banner,
    [UNINFORMED.includes(frame.banner.state) && consoleLinks(consoles), meta && h('p', { class: 'meta' }, meta)],
    [topic && h('a', { class: 'button', href: href({ tab: 'runbook', item: topic }) }, 'Runbook'), extraButton]);
}

const PHASES = { CATCHING_UP: 'Step 1 of 3: catch up', JOINT: 'Step 2 of 3: joint consensus', FINISHING: 'Step 3 of 3: finish' };

/** A pending membership change. */
export function changeStrip({ text, phase, percent, cancellable }, cancelButton) {
  const isKnown = Number.isFinite(percent);
  return [
    h('p', { class: 'change-text' }, text),
    h('span', { class: 'muted' }, PHASES[phase]),
    h('progress', { class: 'bar', max: 100, value: isKnown ? percent : null, 'aria-label': 'Progress of the membership change' }),
    cancellable && cancelButton,
  ];
}

/** Permanent warnings, such as open access: the serving member's own, and those that members advertise. */
export function warningStrips(own, advertised) {
  const unshared = own.filter((text) => !advertised.some((warning) => warning.text.includes(text)));
  return [...unshared.map((text) => ({ text })), ...advertised].map(({ text, nodeIds = [] }) => h('p', { class: 'strip warning' },
    sign('warning', 18), h('span', {}, h('b', {}, nodeIds.length > 0 ? `Warning (${nodeIds.join(', ')}): ` : 'Warning: '), text)));
}
