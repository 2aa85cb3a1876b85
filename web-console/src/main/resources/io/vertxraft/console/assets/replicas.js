// A member's application version and replica verdict, in words.

import { count } from './format.js';

const VERDICTS = { AGREES: 'agrees', DIVERGED: 'diverged', DISPUTED: 'disputed', UNVERIFIED: 'not verified' };

/** The verdict, with the latest check's index if it is good; null for a release without replica checks. */
export function verdictWords(status) {
  const index = status.checksums?.at(-1)?.index;
  const word = VERDICTS[status.replicaVerdict] ?? status.replicaVerdict ?? null;
  return status.replicaVerdict === 'AGREES' && index ? `${word} (check at ${count(index)})` : word;
}

/** The supported and the effective version; null if the application declares none. */
export function versionWords({ applicationVersion = 0, effectiveApplicationVersion = 0 }) {
  return applicationVersion > 0 || effectiveApplicationVersion > 0
    ? `${applicationVersion} supported, ${effectiveApplicationVersion} effective` : null;
}

/** The group's format version, and a newer one that awaits finalization; null if there is none. */
export function formatWords({ formatVersion = 0, effectiveFormatVersion = 0, finalizationPending }) {
  if (finalizationPending) {
    return `${effectiveFormatVersion}; the upgrade to ${formatVersion} awaits finalization`;
  }
  return formatVersion > 0 ? String(effectiveFormatVersion) : null;
}

/** Why the member's state cannot be trusted, or null. */
export function replicaTrouble({ replicaVerdict, isolated }) {
  if (replicaVerdict === 'DIVERGED') {
    return `Diverged from the majority: ${isolated ? 'isolated, rejects reads and does not lead' : 'still serves reads'}`;
  }
  if (isolated) {
    return 'Being repaired: rejects reads and does not lead';
  }
  return replicaVerdict === 'DISPUTED' ? 'Differs from another member, and no majority agrees' : null;
}
