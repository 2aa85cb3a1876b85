// Requests to the member that serves this page. URLs are relative, so that any mount path works.

const POLL_MS = 1000;
const SILENT_MS = 10_000;
/** A response counts as lost after this time, which is longer than a member's own timeouts. */
const LOST_MS = 90_000;

const silence = (ms) => `the member has not responded for ${ms / 1000} s`;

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

/** Sends a request, and returns the JSON of its response. Every failure is a Refused. */
async function request(address, options) {
  const lost = AbortSignal.timeout(LOST_MS);
  const abort = new AbortController();
  [lost, options.signal].forEach((signal) => signal?.addEventListener('abort', () => abort.abort()));
  let response, body;
  try {
    response = await fetch(address, { ...options, cache: 'no-store', signal: abort.signal });
    body = (response.headers.get('Content-Type') ?? '').includes('json') ? await response.json() : null;
  } catch {
    throw new Refused(0, { error: lost.aborted ? silence(LOST_MS) : 'the member cannot be reached' });
  }
  if (!response.ok) {
    throw new Refused(response.status, body);
  }
  if (body === null) {
    throw new Refused(response.status, { error: 'the response is not JSON: you may need to sign in' });
  }
  return body;
}

/** `api/v1/` + path + the parameters that have a value, as JSON. */
export async function get(path, parameters = {}, { signal = null } = {}) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (value !== null && value !== undefined && value !== '') {
      query.set(name, value);
    }
  }
  const text = query.toString();
  return request(`api/v1/${path}${text ? `?${text}` : ''}`, { headers: { Accept: 'application/json' }, signal });
}

/** Posts JSON to `api/v1/` + path, and returns the response. */
export async function post(path, body, { headers = {}, signal = null } = {}) {
  return request(`api/v1/${path}`, {
    method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Raft-Console': '1', ...headers }, body: JSON.stringify(body), signal });
}

/**
 * Awaits a response, and calls `onSilence` with a message if it is overdue. A request to a paused or partitioned member
 * does not fail. It is not aborted, because a slow member's response is still of use.
 */
export function watched(response, onSilence) {
  const timer = setTimeout(() => onSilence(silence(SILENT_MS)), SILENT_MS);
  return response.finally(() => clearTimeout(timer));
}

function pause(ms) {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}

/** Returns the response of an action's route. Refused and failed outcomes are returned, not thrown. */
function withOutcome(response) {
  return response.catch((problem) => (problem.body.outcome ? problem.body : Promise.reject(problem)));
}

const actionPath = (name, query) => `actions/${encodeURIComponent(name)}?${new URLSearchParams(query)}`;

/** Runs the dry run of an action. It fails only if a repetition may help, and otherwise returns the `error`. */
export function dryRun(name, parameters, options) {
  return withOutcome(post(actionPath(name, { dryRun: true }), parameters, options))
    .catch((problem) => (problem.isUnknown ? Promise.reject(problem) : { error: problem.message }));
}

/**
 * Runs an action, and waits for its end. A member that is briefly unreachable is asked again.
 *
 * @param previewed the version of the confirmed effect, if any
 */
export async function act(name, parameters, previewed) {
  let answer = await withOutcome(
    post(actionPath(name, previewed ? { previewed } : {}), parameters, { headers: { Prefer: 'respond-async, wait=1' } }));
  let heardAt = performance.now();
  while (answer.outcome === 'RUNNING') {
    await pause(POLL_MS);
    try {
      answer = await withOutcome(get(`runs/${answer.runId}`));
      heardAt = performance.now();
    } catch (problem) {
      if (!problem.isUnknown || performance.now() - heardAt > SILENT_MS) {
        // The action has started, whatever has become of this request.
        throw Object.assign(problem, { isUnknown: true });
      }
    }
  }
  return answer;
}
