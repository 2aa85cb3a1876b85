// Requests to the member that serves this page. URLs are relative, so that any mount path works.

const POLL_MS = 1000;
const SILENT_MS = 10_000;

/** A failed request, with the server's error message. */
export class Refused extends Error {
  constructor(status, body) {
    super(body?.error ?? `the member responded with HTTP ${status}`);
    this.status = status;
    this.body = body ?? {};
    /** Whether a request that changes something may have taken effect. */
    this.isUnknown = this.body.outcome !== 'REFUSED' && (status < 400 || status >= 500);
  }
}

/** Sends a request, and reports a network failure as Refused. */
async function request(address, options) {
  try {
    return await fetch(address, { ...options, cache: 'no-store' });
  } catch {
    throw new Refused(0, { error: 'the member cannot be reached' });
  }
}

async function read(response) {
  const isJson = (response.headers.get('Content-Type') ?? '').includes('json');
  const body = isJson ? await response.json() : null;
  if (!response.ok) {
    throw new Refused(response.status, body);
  }
  if (!isJson) {
    throw new Refused(response.status, { error: 'the response is not JSON: you may need to sign in' });
  }
  return body;
}

/** `api/v1/` + path + the parameters that have a value, as JSON. */
export async function get(path, parameters = {}) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (value !== null && value !== undefined && value !== '') {
      query.set(name, value);
    }
  }
  const text = query.toString();
  return read(await request(`api/v1/${path}${text ? `?${text}` : ''}`, { headers: { Accept: 'application/json' } }));
}

/** Posts JSON to `api/v1/` + path, and returns the response. */
export async function post(path, body, headers = {}) {
  return read(await request(`api/v1/${path}`, {
    method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Raft-Console': '1', ...headers }, body: JSON.stringify(body) }));
}

/**
 * Awaits a response, and calls `onSilence` with a message if it is overdue. A request to a paused or partitioned member
 * does not fail. It is not aborted, because a slow member's response is still of use.
 */
export function watched(response, onSilence) {
  const timer = setTimeout(() => onSilence(`the member has not responded for ${SILENT_MS / 1000} s`), SILENT_MS);
  return response.finally(() => clearTimeout(timer));
}

function pause(ms) {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}

/** Runs an action or its dry run. Refused and failed outcomes are returned, not thrown. */
export async function act(name, parameters, isDryRun) {
  try {
    let answer = await post(
      `actions/${encodeURIComponent(name)}${isDryRun ? '?dryRun=true' : ''}`, parameters, { Prefer: 'respond-async, wait=1' });
    while (answer.outcome === 'RUNNING') {
      await pause(POLL_MS);
      answer = await get(`runs/${answer.runId}`);
    }
    return answer;
  } catch (problem) {
    if (problem instanceof Refused && problem.body.outcome) {
      return problem.body;
    }
    throw problem;
  }
}
