// The topology graph. Each direction of a link is reported by its receiver, which reveals one-way partitions.

import { h, s } from './dom.js';
import { ago, duration, isAnswering, leaseWords, roleOf, roundTrip } from './format.js';
import { nameOf } from './names.js';
import { isDown, nodeKind } from './nodes.js';
import { activityWords } from './snapshots.js';

const RADIUS = 25;
const NEXT_TO = 7;
const LINE = 15;
/** The maximum width of a character in a name and in a link label. */
const NAME_CHAR = 8;
const LABEL_CHAR = 6.5;
/** From this many members on they are drawn smaller. */
const MANY = 6;
/** The server's threshold for reporting a stalled write. */
const STALL_MS = 1000;

/** Depends only on the member count and width, so that the layout is stable. */
function heightOf(members, width) {
  const isNarrow = width < 480;
  if (members.length <= 3) {
    return isNarrow ? 330 : 360;
  }
  return 420 + Math.max(0, members.length - 5) * (isNarrow ? 42 : 24);
}

/** With many members there is no vertical space, so labels go beside the outer nodes. */
function hasRoomBeside(members, width) {
  return members.length >= MANY && width >= 560;
}

function place(members, width, height, labelRoom) {
  const centre = { x: width / 2, y: height / 2 };
  if (members.length === 1) {
    return [centre];
  }
  const longest = Math.max(...members.map((member) => nameOf(member.nodeId).length));
  const isBeside = hasRoomBeside(members, width);
  const margin = isBeside ? 128 : Math.max(62, (longest * NAME_CHAR) / 2 + 4);
  const rx = Math.min(width / 2 - margin, isBeside ? 300 : 250, labelRoom);
  const ry = height / 2 - 82;
  const start = members.length === 2 ? Math.PI : -Math.PI / 2;
  return members.map((member, i) => {
    const angle = start + (2 * Math.PI * i) / members.length;
    // A triangle's centre is not in the middle of its height.
    const y = members.length === 3 ? Math.sin(angle) * 1.33 + 0.33 : Math.sin(angle);
    return { x: centre.x + rx * Math.cos(angle), y: centre.y + ry * y };
  });
}

/** The time since `member` last received from `other`: -1 for never, null if unknown. */
function heardAgeMs(member, other) {
  const contact = isAnswering(member)
    && (member.status.contacts ?? []).find((known) => known.nodeId === other.nodeId);
  if (!contact) {
    return null;
  }
  return contact.heardAgeMs < 0 ? -1 : contact.heardAgeMs + member.ageMs;
}

/** A member's row of the node table. */
export function rowOf(frame, member) {
  return frame.nodes.find((row) => row.nodeId === member.nodeId) ?? { conditionText: 'Unknown', severity: 'WARNING' };
}

/** The classes of a member's shape. */
function shapeClass(frame, member) {
  const row = rowOf(frame, member);
  return `node ${roleOf(member).kind}${isAnswering(member) ? '' : ' stale'}${isDown(row) ? ' down' : ''}`;
}

/** One direction, as its receiver reports it. */
function direction(frame, from, to) {
  const ageMs = heardAgeMs(to, from);
  const link = { from: from.nodeId, to: to.nodeId, state: 'unknown', label: 'unknown' };
  if (ageMs !== null) {
    link.state = ageMs >= 0 && ageMs <= frame.silentAfterMs ? 'ok' : 'silent';
    link.label = link.state === 'ok'
      ? `seen ${ago(ageMs)}` : ageMs < 0 ? 'no contact' : `silent for ${duration(ageMs)}`;
  }
  const seen = to.nodeId === frame.leaderId && link.state === 'ok'
    && frame.followers.find((follower) => follower.nodeId === from.nodeId);
  if (seen && seen.roundTripMs >= 0) {
    link.label = `round trip ${roundTrip(seen.roundTripMs)}`;
  }
  return link;
}

/**
 * The links to draw, as pairs of directions: those of the leader (without one, of the collecting member), and those
 * with recent traffic. Followers exchange no messages, so an idle link between them is normal.
 */
export function links(frame) {
  const pairs = [];
  frame.members.forEach((a, i) => frame.members.slice(i + 1).forEach((b) => {
    const pair = [direction(frame, a, b), direction(frame, b, a)];
    const isLeaders = [a.nodeId, b.nodeId].includes(frame.leaderId ?? frame.seenFrom);
    if (isLeaders || pair.some((link) => link.state === 'ok')) {
      pairs.push(pair);
    }
  }));
  return pairs;
}

function arrow(link, a, b, { size, gone }) {
  // The links of an unreachable member are unknown, not broken.
  const state = gone.has(link.from) || gone.has(link.to) ? 'unknown' : link.state;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const u = { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
  const side = { x: -u.y * NEXT_TO * size, y: u.x * NEXT_TO * size };
  const off = (RADIUS + 15) * size;
  const from = { x: a.x + u.x * off + side.x, y: a.y + u.y * off + side.y };
  const to = { x: b.x - u.x * off + side.x, y: b.y - u.y * off + side.y };
  const wing = (sign) =>
    `${(to.x - u.x * 9 - u.y * 4.5 * sign).toFixed(1)},${(to.y - u.y * 9 + u.x * 4.5 * sign).toFixed(1)}`;
  const mid = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  return s('g', { class: `link ${state}`, 'data-key': `link ${link.from} ${link.to}` },
    s('title', {}, `${link.from} to ${link.to}: ${link.label}`),
    s('line', { x1: from.x, y1: from.y, x2: to.x - u.x * 7, y2: to.y - u.y * 7 }),
    s('polygon', { points: `${to.x.toFixed(1)},${to.y.toFixed(1)} ${wing(1)} ${wing(-1)}` }),
    state === 'silent' && s('path', {
      class: 'cross', d: `M${mid.x - 5} ${mid.y - 5}l10 10m0 -10l-10 10` }));
}

/** One or two lines of text for each direction: two where one would not fit. */
function linesOf(shown, room) {
  return shown.flatMap((link) => {
    const who = `${nameOf(link.from)} → ${nameOf(link.to)}`;
    const whole = `${who}: ${link.label}`;
    return (whole.length * LABEL_CHAR <= room ? [whole] : [who, link.label]).map((text) => ({ text, state: link.state }));
  });
}

/** A link's labels, on its outer side and within the drawing's bounds. */
function labels(pair, a, b, width, centre, isWorded) {
  const shown = pair.filter(isWorded);
  const mid = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const out = { x: mid.x - centre.x, y: mid.y - centre.y };
  const length = Math.hypot(out.x, out.y);
  const u = length < 1 ? { x: 0, y: 1 } : { x: out.x / length, y: out.y / length };
  const isFlat = Math.abs(u.x) < 0.3;
  const edge = u.x > 0 ? width - mid.x : mid.x;
  const lines = linesOf(shown, isFlat ? Math.min(width, Math.abs(b.x - a.x) + 60) : edge - 40);
  // Along a slanting link the lines of text above or below the middle come closer to it.
  const slant = Math.abs((b.x - a.x) / ((b.y - a.y) || 1)) * (LINE * lines.length) / 2;
  const x = mid.x + u.x * (NEXT_TO + (shown.some((link) => link.state === 'silent') ? 14 : 6)) + (isFlat ? 0 : Math.sign(u.x) * (slant + 4));
  const first = isFlat
    ? mid.y + (u.y < 0 ? -NEXT_TO - 10 - LINE * (lines.length - 1) : NEXT_TO + 18)
    : mid.y + u.y * (NEXT_TO + 9) + 4 - (LINE * (lines.length - 1)) / 2;
  const anchor = isFlat ? 'middle' : u.x > 0 ? 'start' : 'end';
  const long = Math.max(0, ...lines.map((line) => line.text.length)) * LABEL_CHAR;
  const least = { start: 2, middle: long / 2, end: long }[anchor];
  const most = width - { start: long, middle: long / 2, end: 2 }[anchor];
  const inside = Math.max(least, Math.min(most, x));
  return lines.map((line, i) => s('text', {
    class: `link-label ${line.state}`, x: inside.toFixed(1), y: first + i * LINE, 'text-anchor': anchor }, line.text));
}

function polygon(sides, radius, turn) {
  return Array.from({ length: sides }, (unused, i) => {
    const angle = turn + (2 * Math.PI * i) / sides;
    return `${(radius * Math.cos(angle)).toFixed(1)},${(radius * Math.sin(angle)).toFixed(1)}`;
  }).join(' ');
}

const SHAPES = {
  leader: () => s('polygon', { class: 'shape', points: polygon(6, RADIUS + 3, 0) }),
  follower: () => s('circle', { class: 'shape', r: RADIUS - 1 }),
  candidate: () => s('polygon', { class: 'shape', points: polygon(4, RADIUS + 5, 0) }),
  pre: () => s('polygon', { class: 'shape', points: polygon(4, RADIUS + 5, 0) }),
  failed: () => s('rect', { class: 'shape', x: -21, y: -21, width: 42, height: 42, rx: 4 }),
  unknown: () => s('circle', { class: 'shape', r: RADIUS - 1 }),
};

/** A member's shape with its letter, also used beside names. */
export function badge(frame, member, size) {
  const role = roleOf(member);
  return s('svg', { class: `badge ${shapeClass(frame, member)}`, viewBox: '-32 -32 64 64', width: size, height: size, 'aria-hidden': 'true' },
    SHAPES[role.kind](), s('text', { class: 'letter', y: 8 }, role.letter));
}

/** A member's most important condition, and whether it is a problem. */
function condition(member) {
  const { status } = member;
  if (!isAnswering(member) || status.state !== 'RUNNING') {
    return null;
  }
  if (status.damage) {
    return ['corrupt log', true];
  }
  if (status.storageShortage) {
    return [status.witness ? 'log full' : 'low disk space', true];
  }
  if (status.oldestWriteAgeMs >= STALL_MS) {
    return [`write stalled ${duration(status.oldestWriteAgeMs)}`, true];
  }
  const activity = activityWords(status.snapshots);
  if (activity && status.snapshots.activity !== 'SAVING') {
    return [activity, true];
  }
  if (status.recovering) {
    return ['recovering', true];
  }
  if (status.transferTarget) {
    return [`transfer to ${status.transferTarget}`, true];
  }
  return status.role === 'LEADER' && status.leaderLease?.state === 'VALID' ? [`lease: ${leaseWords(status.leaderLease)}`, false] : null;
}

/** The longest remaining time that each member has reported, which is drawn as a full circle. */
const longest = new Map();

/** An arc for the remaining leader lease or election timeout. */
function timer(member) {
  const { status } = member;
  if (!isAnswering(member) || status.state !== 'RUNNING') {
    return null;
  }
  const isLeader = status.role === 'LEADER';
  const leftMs = isLeader ? (status.leaderLease?.remainingMicros ?? 0) / 1000 : status.electionDueMs;
  if (leftMs < 0 || (isLeader && status.leaderLease?.state !== 'VALID')) {
    return null;
  }
  const key = `${member.nodeId} ${isLeader}`;
  const fullMs = Math.max(longest.get(key) ?? 1, leftMs);
  longest.set(key, fullMs);
  const angle = Math.min(0.999, leftMs / fullMs) * 2 * Math.PI;
  const r = RADIUS + 9;
  const end = { x: r * Math.sin(angle), y: -r * Math.cos(angle) };
  return s('path', {
    class: `timer ${isLeader ? 'lease' : 'election'}`,
    d: `M0 ${-r}A${r} ${r} 0 ${angle > Math.PI ? 1 : 0} 1 ${end.x.toFixed(1)} ${end.y.toFixed(1)}` });
}

/** A member's shape as a button that opens its report. */
function shape(frame, member, at, size, description, arc, ...texts) {
  const role = roleOf(member);
  return s('g', {
    class: shapeClass(frame, member), 'data-key': `node ${member.nodeId}`, role: 'button', tabindex: -1, 'aria-haspopup': 'dialog',
    'aria-label': description, 'data-act': 'member', 'data-member': member.nodeId,
    transform: `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})` },
  s('title', {}, description),
  s('g', { transform: size === 1 ? null : `scale(${size})` },
    s('circle', { class: 'halo', r: RADIUS + 13 }), arc, SHAPES[role.kind](), s('text', { class: 'letter', y: 7 }, role.letter)),
  texts);
}

/** Draws a member. Its labels go on the outer side, away from the links. */
function node(frame, member, at, { width, height, size }) {
  const role = roleOf(member);
  const isHere = isAnswering(member);
  const term = member.status ? `term ${member.status.term}` : '';
  const row = rowOf(frame, member);
  const word = row.role === 'LEARNER' ? 'learner' : role.word;
  const second = isHere ? `${word}, ${term}` : row.conditionText;
  const above = at.y < height / 2 - 1;
  const [third, isTrouble] = condition(member) ?? [null, false];
  const beside = hasRoomBeside(frame.members, width) && Math.abs(at.x - width / 2) > 100 ? Math.sign(at.x - width / 2) : 0;
  const top = beside !== 0 ? (third ? -10 : -2) : above
    ? -(RADIUS + 14) * size - LINE * (third ? 2 : 1) : (RADIUS + 24) * size;
  const words = (kind, line, text) => s('text', {
    class: kind, x: beside * (RADIUS + 15) * size, y: top + line * LINE, 'text-anchor': ['end', 'middle', 'start'][beside + 1] }, text);
  const told = isHere
    ? `${member.nodeId}: ${word}, ${term}, for ${duration(member.status.roleSinceMs)}; report ${ago(member.ageMs)}`
    : `${member.nodeId}: ${second}${member.status ? `; its last report, of term ${member.status.term}, is ${duration(member.ageMs)} old` : ''}`;
  return shape(frame, member, at, size, told, timer(member),
    words('name', 0, nameOf(member.nodeId) + (member.nodeId === frame.seenFrom ? ' (here)' : '')),
    // Omit the label of an ordinary follower on narrow screens.
    (width >= 480 || frame.members.length < MANY || !isHere || role.kind !== 'follower') && words(isDown(row) ? 'sub trouble' : 'sub', 1, second),
    third && words(isTrouble ? 'sub trouble' : 'sub', 2, third));
}

/** Dotted lines for the pairs without a drawn link. */
function mesh(members, spots, pairs) {
  const told = new Set(pairs.map(([link]) => `${link.from} ${link.to}`));
  return members.flatMap((a, i) => members.slice(i + 1).map((b, j) =>
    !told.has(`${a.nodeId} ${b.nodeId}`) && s('line', {
      class: 'mesh', x1: spots[i].x, y1: spots[i].y, x2: spots[i + 1 + j].x, y2: spots[i + 1 + j].y })));
}

export const LEGEND = 'Hexagon L: leader. Circle F: follower or learner. Diamond C or P: candidate or pre-candidate. Square X: failed. '
  + 'Dashed circle: down or unreachable. Each arrow is one direction of a link, as reported by its receiver; a red one is broken.';

/** The leader's links, and broken ones. Without a leader, those of the serving member. */
function mainLinks(frame, pairs, gone) {
  const hub = frame.leaderId ?? frame.seenFrom;
  return pairs.filter((pair) => pair.some((link) => link.from === hub || (link.state === 'silent' && !gone.has(link.from))));
}

const linkWords = (pairs) => `Members and their links. ${
  pairs.flat().map((link) => `${link.from} to ${link.to}: ${link.label}`).join('; ') || 'No link is known.'}`;

/** The small graph of the Overview tab. */
export function compactGraph(frame, width, height) {
  const { members } = frame;
  const size = members.length > 7 || height < 190 ? 0.56 : 0.7;
  const off = (RADIUS + 13) * size;
  const gone = new Set(members.filter((member) => !isAnswering(member)).map((member) => member.nodeId));
  const longest = Math.max(...members.map((member) => nameOf(member.nodeId).length));
  const rx = Math.max(40, Math.min(width / 2 - off - longest * NAME_CHAR - 6, height * 0.8));
  const angles = members.map((member, i) => (members.length === 2 ? Math.PI : -Math.PI / 2) + (2 * Math.PI * i) / members.length);
  const lowest = Math.max(...angles.map(Math.sin));
  const spots = angles.map((angle) => (members.length < 3
    ? { x: width / 2 + rx * Math.cos(angle), y: height / 2 }
    : { x: width / 2 + rx * Math.cos(angle), y: off + ((Math.sin(angle) + 1) / (lowest + 1)) * (height - 2 * off) }));
  const at = new Map(members.map((member, i) => [member.nodeId, spots[i]]));
  const pairs = mainLinks(frame, links(frame), gone);
  return s('svg', { class: 'graph compact', viewBox: `0 0 ${width} ${height}`, width, height, role: 'group', 'aria-label': linkWords(pairs) },
    mesh(members, spots, pairs),
    pairs.flat().map((link) => arrow(link, at.get(link.from), at.get(link.to), { size, gone })),
    members.map((member, i) => {
      const row = rowOf(frame, member);
      const side = spots[i].x < width / 2 - 1 ? -1 : 1;
      return shape(frame, member, spots[i], size, `${member.nodeId}: ${row.conditionText}`, null,
        s('text', { class: `name ${nodeKind(row)}`, x: side * off, y: 4, 'text-anchor': side < 0 ? 'end' : 'start' }, nameOf(member.nodeId)));
    }));
}

/** The graph with a legend. */
export function graph(frame, width) {
  const { members } = frame;
  const height = heightOf(members, width);
  const size = members.length < MANY ? 1 : 0.8;
  // Leave space for the link labels of a three-member group.
  const spots = place(members, width, height, members.length === 3 && width >= 480 ? (width / 2 - 184) / 0.433 : Infinity);
  const at = new Map(members.map((member, i) => [member.nodeId, spots[i]]));
  const gone = new Set(members.filter((member) => !isAnswering(member)).map((member) => member.nodeId));
  const all = links(frame);
  // Among many members only the leader's links are drawn, and what is broken.
  const pairs = members.length < MANY ? all : mainLinks(frame, all, gone);
  const centre = { x: width / 2, y: height / 2 };
  // With many links, label only the broken ones; the others have tooltips. Unreachable members have their own label.
  const isWorded = (link) => !gone.has(link.from) && !gone.has(link.to)
    && (link.state === 'silent' || (width >= 480 && members.length <= 3));
  return [
    s('svg', {
      class: 'graph', viewBox: `0 0 ${width} ${height}`, width, height, role: 'group',
      'aria-label': linkWords(all) },
    mesh(members, spots, pairs),
    pairs.flat().map((link) => arrow(link, at.get(link.from), at.get(link.to), { size, gone })),
    pairs.map((pair) => labels(pair, at.get(pair[0].from), at.get(pair[0].to), width, centre, isWorded)),
    members.map((member, i) => node(frame, member, spots[i], { width, height, size }))),
    h('p', { class: 'legend muted' }, `${LEGEND} The arc is the remaining lease or election timeout.`),
  ];
}
