// Number formatting, consistent with the server's.

const grouped = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });

/** 12345 as 12,345; a dash where there is no number. */
export function count(value) {
  return Number.isFinite(value) ? grouped.format(value) : '–';
}

/** Milliseconds as 40 ms, 6.2 s, 12 s, 4 min, 3 h, 2 d. */
export function duration(ms) {
  if (!Number.isFinite(ms) || ms < 0) {
    return '–';
  }
  if (ms < 1000) {
    return `${Math.round(ms)} ms`;
  }
  if (ms < 10000) {
    return `${(ms / 1000).toFixed(1)} s`;
  }
  if (ms < 120000) {
    return `${Math.floor(ms / 1000)} s`;
  }
  if (ms < 7200000) {
    return `${Math.floor(ms / 60000)} min`;
  }
  return ms < 172800000 ? `${Math.floor(ms / 3600000)} h` : `${Math.floor(ms / 86400000)} d`;
}

/** `duration` ago, or "never" for -1. Values below a second are not shown, because they would flicker. */
export function ago(ms) {
  if (ms >= 0 && ms < 1000) {
    return 'just now';
  }
  return ms < 0 ? 'never' : `${duration(ms)} ago`;
}

/** A latency with suitable precision: 0.08 ms, 1.4 ms, 120 ms, 2.4 s. */
export function milliseconds(ms) {
  if (!Number.isFinite(ms) || ms < 0) {
    return '–';
  }
  if (ms < 1) {
    return `${Number(ms.toFixed(2))} ms`;
  }
  if (ms < 10) {
    return `${ms.toFixed(1)} ms`;
  }
  return duration(ms);
}

/** A round-trip time with suitable precision. */
export function roundTrip(ms) {
  if (!Number.isFinite(ms) || ms < 0) {
    return '–';
  }
  return ms < 10 ? `${ms.toFixed(1)} ms` : `${Math.round(ms)} ms`;
}

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Bytes as 640 B, 12 KiB, 3.4 MiB, 1.2 GiB. */
export function bytes(value) {
  if (!Number.isFinite(value)) {
    return '–';
  }
  let scaled = value;
  let unit = 0;
  while (scaled >= 1024 && unit < BYTE_UNITS.length - 1) {
    scaled /= 1024;
    unit += 1;
  }
  return `${unit > 0 && scaled < 10 ? scaled.toFixed(1) : Math.round(scaled)} ${BYTE_UNITS[unit]}`;
}

/** "28 %", with one decimal for a small share. */
export function percentage(value) {
  return Number.isFinite(value) ? `${value < 1 ? Number(value.toFixed(1)) : Math.round(value)} %` : '–';
}

/** "1 entry", "3 entries". */
export function plural(value, one, many) {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** The position of a page in a list: "51 to 65 of 65". */
export function pagePlace(offset, size, total) {
  return size === 0 ? 'None' : `${count(offset + 1)} to ${count(offset + size)} of ${count(total)}`;
}

const ROLES = {
  LEADER: { kind: 'leader', letter: 'L', word: 'leader' },
  FOLLOWER: { kind: 'follower', letter: 'F', word: 'follower' },
  CANDIDATE: { kind: 'candidate', letter: 'C', word: 'candidate' },
  PRE_CANDIDATE: { kind: 'pre', letter: 'P', word: 'pre-candidate' },
};

const STATES = {
  STARTING: { kind: 'unknown', letter: 'S', word: 'starting' },
  FAILED: { kind: 'failed', letter: 'X', word: 'failed' },
  STOPPED: { kind: 'failed', letter: 'O', word: 'stopped' },
};

const SILENT = { kind: 'unknown', letter: '?', word: 'unreachable' };

/** Whether a member responded to the last status request. Otherwise its report is stale. */
export function isAnswering(member) {
  return member.fresh && !member.error && Boolean(member.status);
}

/** How a member is drawn and named: kind of shape, letter, word. */
export function roleOf(member) {
  return isAnswering(member) ? reportedRole(member) : SILENT;
}

/** The role in a member's latest report, even if that is stale. */
export function reportedRole(member) {
  if (!member.status) {
    return { ...SILENT, word: 'unknown' };
  }
  return STATES[member.status.state] ?? ROLES[member.status.role] ?? STATES.STARTING;
}

const LEASES = { EXPIRED: 'expired', NOT_READY: 'not ready', DISABLED: 'disabled' };

/** The state of a leader's lease in a few words. */
export function leaseWords(lease) {
  if (lease?.state === 'VALID') {
    return `${duration(Math.floor(lease.remainingMicros / 1000))} left`;
  }
  return lease?.inUse === false ? 'not in use' : LEASES[lease?.state] ?? 'unknown';
}

const MEMBER_KINDS = 8;

/** A member's colour and dash in charts, by its place in the group. */
export function memberKind(place) {
  return `m${place % MEMBER_KINDS}`;
}
