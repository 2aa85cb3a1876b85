// Times of day in the user's chosen time zone.

import { store, stored } from './stored.js';

export const LOCAL_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

function formatOf(timeZone) {
  return new Intl.DateTimeFormat('en-US', {
    timeZone, hourCycle: 'h23', year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit',
    second: '2-digit', fractionalSecondDigits: 3, timeZoneName: 'short' });
}

function initialFormat() {
  try {
    return formatOf(stored('zone') ?? LOCAL_ZONE);
  } catch {
    return formatOf('UTC');
  }
}

let format = initialFormat();
let zoneId = format.resolvedOptions().timeZone;

/** The chosen zone's id. */
export function zone() {
  return zoneId;
}

export function setZone(id) {
  format = formatOf(id);
  zoneId = id;
  store('zone', id);
}

function parts(timeMs) {
  const date = new Date(timeMs);
  if (Number.isNaN(date.getTime())) {
    return { day: '', time: '–', millis: '', name: '' };
  }
  const p = Object.fromEntries(format.formatToParts(date).map(({ type, value }) => [type, value]));
  return {
    day: `${p.year}-${p.month}-${p.day}`, time: `${p.hour}:${p.minute}:${p.second}`, millis: `.${p.fractionalSecond}`,
    name: p.timeZoneName.replace('GMT', 'UTC') };
}

function dated(timeMs, digits) {
  const { day, time, millis, name } = parts(timeMs);
  const date = day === parts(Date.now()).day ? '' : day;
  return [date, time + (digits > 0 ? millis.slice(0, digits + 1) : ''), name].filter(Boolean).join(' ');
}

/** "14:02:11 UTC", with the date unless it is today. */
export const when = (timeMs) => dated(timeMs, 0);

/** Like `when`, to a tenth of a second. */
export const moment = (timeMs) => dated(timeMs, 1);

/** Like `when`, to the millisecond. */
export const clock = (timeMs) => dated(timeMs, 3);

/** "2026-07-26 14:02:11 UTC". */
export function fullDate(timeMs) {
  const { day, time, name } = parts(timeMs);
  return `${day} ${time} ${name}`;
}

/** "14:02" or "14:02:11", for an axis whose zone is named elsewhere. */
export const axisTime = (timeMs, hasSeconds) => parts(timeMs).time.slice(0, hasSeconds ? 8 : 5);

/** The zone's short name at a time, such as "UTC+2". */
export const zoneName = (timeMs) => parts(timeMs).name;
