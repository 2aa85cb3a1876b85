// Mutates a diagnostic bundle and opens it with the page's reader, which must return a usable bundle or an explanation.
// Usage: node bundle-fuzz.js FILES.json ROUNDS, beside bundle.js and zip.js.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { openBundle } from './bundle.js';

const files = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const names = Object.keys(files);
const ODD = [null, 0, -1, 1e308, '', 'x', true, [], [null], {}, { toString: 1, valueOf: 1 }];
let seed = 1;

function random(bound) {
  seed = (seed * 48271) % 2147483647;
  return seed % bound;
}

/** Packs texts without compression. */
function zip(texts) {
  const parts = [];
  const directory = [];
  let at = 0;
  for (const [name, text] of Object.entries(texts)) {
    const data = Buffer.from(text);
    const local = Buffer.alloc(30);
    local.writeUInt32LE(0x04034b50);
    const central = Buffer.alloc(46);
    central.writeUInt32LE(0x02014b50);
    central.writeUInt32LE(data.length, 20);
    central.writeUInt16LE(name.length, 28);
    central.writeUInt32LE(at, 42);
    parts.push(local, data);
    directory.push(central, Buffer.from(name));
    at += local.length + data.length;
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  end.writeUInt16LE(directory.length / 2, 10);
  end.writeUInt32LE(at, 16);
  return Buffer.concat([...parts, ...directory, end]);
}

/** Returns the explanation if the bytes are refused. */
async function refusal(bytes) {
  try {
    const bundle = await openBundle(new Blob([bytes]));
    assert(bundle.frames.length > 0 && [...bundle.events, ...bundle.audit].every((item) => item !== null));
    return null;
  } catch (problem) {
    if (problem.constructor !== Error) {
      throw problem;
    }
    return problem.message;
  }
}

function mutated(value) {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  if (keys.length === 0 || random(5) === 0) {
    return ODD[random(ODD.length)];
  }
  const key = keys[random(keys.length)];
  value[key] = mutated(value[key]);
  return value;
}

assert.equal(await refusal(zip(files)), null);
for (const name of ['state.json', 'history.ndjson']) {
  assert.match(await refusal(zip({ ...files, [name]: '['.repeat(5e6) + ']'.repeat(5e6) })), /nested too deeply/);
  assert.match(await refusal(zip({ ...files, [name]: `[${'{},'.repeat(4e6)}{}]` })), /too many values/);
}
assert.equal(await refusal(zip({ ...files, 'history.ndjson': '\n'.repeat(2e7) })), null);

const json = names.filter((name) => name.endsWith('json'));
for (let round = Number(process.argv[3]); round > 0; round -= 1) {
  const name = json[random(json.length)];
  const text = name.endsWith('ndjson') ? files[name].split('\n')[0] : files[name];
  const bytes = zip({ ...files, [name]: JSON.stringify(mutated(JSON.parse(text))) });
  if (round % 2 === 0) {
    // The headers that matter are at the end.
    bytes[bytes.length - 1 - random(Math.min(bytes.length, 600))] = random(256);
  }
  await refusal(bytes);
}
console.log('all opened or refused');
