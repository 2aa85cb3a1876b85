// Opens a diagnostic bundle, which the page can show without a member.

import { UNPACKED_BYTES_MAX, tooLarge, unzip } from './zip.js';

const FORMAT = 'vertx-raft-bundle';
const FORMAT_VERSION = 1;
const DEPTH_MAX = 64;
const VALUES_MAX = 2_000_000;

/** Bounds the nesting and the number of values of a JSON text before it is parsed. */
function checkShape(text, name) {
  let depth = 0;
  let values = 0;
  let inString = false;
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at];
    if (inString) {
      at += char === '\\' ? 1 : 0;
      inString = char !== '"';
    } else if (char === '"') {
      inString = true;
    } else if (char === '}' || char === ']') {
      depth -= 1;
    } else if (char === '{' || char === '[' || char === ',') {
      depth += char === ',' ? 0 : 1;
      values += 1;
      if (depth > DEPTH_MAX || values > VALUES_MAX) {
        throw new Error(`the bundle's ${name} is nested too deeply or has too many values`);
      }
    }
  }
}

function parse(texts, name) {
  const text = texts.get(name);
  if (text === undefined) {
    throw new Error(`the bundle has no ${name}`);
  }
  checkShape(text, name);
  let value;
  try {
    value = JSON.parse(text);
  } catch {
    throw new Error(`the bundle's ${name} is not valid JSON`);
  }
  if (!isObject(value)) {
    throw new Error(`the bundle's ${name} is not a JSON object`);
  }
  return value;
}

function isObject(value) {
  return typeof value === 'object' && value !== null;
}

/** The objects in a list of an optional file. */
function list(texts, name, key) {
  const values = texts.has(name) ? parse(texts, name)[key] ?? [] : [];
  if (!Array.isArray(values)) {
    throw new Error(`'${key}' in the bundle's ${name} is not a list`);
  }
  return values.filter(isObject);
}

/** Checks for the fields that the page needs. Their content is rendered only as text. */
function isFrame(value) {
  return Number.isFinite(value?.timeMs) && typeof value.banner?.headline === 'string'
    && ['members', 'followers', 'sentences', 'disagreements'].every((part) => Array.isArray(value[part]))
    && value.members.every((member) => typeof member?.nodeId === 'string')
    && Number.isFinite(value.membership?.majority);
}

function isOutage(value) {
  return Number.isFinite(value?.fromMs) && Number.isFinite(value.durationMs) && Array.isArray(value.events)
    && Array.isArray(value.sentences);
}

function isSeries(value) {
  return Array.isArray(value?.times) && Array.isArray(value.series) && value.toMs > value.fromMs
    && value.series.every((series) => Array.isArray(series?.min) && Array.isArray(series.max));
}

/** The charts' data by range; null for a bundle of an earlier release. */
function seriesOf(texts) {
  const ranges = Object.entries(texts.has('series.json') ? parse(texts, 'series.json') : {}).filter(([, data]) => isSeries(data));
  return ranges.some(([range]) => range === '5m') ? Object.fromEntries(ranges) : null;
}

function lines(text) {
  const frames = [];
  for (const [line] of (text ?? '').matchAll(/\S[^\n]*/g)) {
    checkShape(line, 'history.ndjson');
    try {
      const frame = JSON.parse(line);
      if (isFrame(frame)) {
        frames.push(frame);
      }
    } catch {
      // A truncated last line; the earlier lines are complete.
      break;
    }
  }
  return frames;
}

/** Reads a bundle, or throws an error that says why the file is invalid. */
export async function openBundle(file) {
  if (file.size > UNPACKED_BYTES_MAX) {
    throw tooLarge();
  }
  const texts = await unzip(await file.arrayBuffer());
  const manifest = parse(texts, 'manifest.json');
  if (manifest.format !== FORMAT) {
    const format = isObject(manifest.format) ? 'an object' : manifest.format;
    throw new Error(`this is not a diagnostic bundle: its format is '${format}', not '${FORMAT}'`);
  }
  if (typeof manifest.formatVersion === 'number' && manifest.formatVersion > FORMAT_VERSION) {
    throw new Error(
      `the bundle has format version ${manifest.formatVersion}, this page reads up to ${FORMAT_VERSION}: `
      + 'open it with a newer console');
  }
  const state = parse(texts, 'state.json');
  if (!isFrame(state)) {
    throw new Error("the bundle's state.json is not a group status");
  }
  const frames = lines(texts.get('history.ndjson'));
  if (frames.length === 0 || frames.at(-1).timeMs < state.timeMs) {
    frames.push(state);
  }
  const events = list(texts, 'events.json', 'events');
  const outages = list(texts, 'outages.json', 'outages');
  const audit = list(texts, 'audit.json', 'entries');
  return { name: file.name, manifest, frames, events, outages: outages.filter(isOutage), audit, series: seriesOf(texts) };
}
