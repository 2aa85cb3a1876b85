const RETRY_MS = 300;
const ATTEMPTS_MAX = 20;

const token = sessionStorage.token ??= crypto.randomUUID();
const mine = new Set(JSON.parse(sessionStorage.mine ?? '[]'));
const buttons = new Map();
const pending = new Set();
let seats = {};
let servers = [location.origin];
let server = location.origin;

const show = (id, text) => { document.getElementById(id).textContent = text; };
const pause = () => new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
const after = (url) => servers[(servers.indexOf(url) + 1) % servers.length];

function render() {
  for (const [seat, button] of buttons) {
    const status = seats[seat] ?? 'FREE';
    const own = mine.has(seat) && { HELD: 'your hold', SOLD: 'your seat' }[status];
    button.dataset.state = own || status.toLowerCase();
    button.setAttribute('aria-label', `${seat}, ${button.dataset.state}`);
  }
  sessionStorage.mine = JSON.stringify([...mine]);
}

/** Retries on the other nodes. That is safe, because a repeated request with this token has no further effect. */
async function put(path) {
  for (let attempt = 0, url = server; attempt < ATTEMPTS_MAX; attempt++, url = after(url)) {
    const options = { method: 'PUT', headers: { 'Buyer-Token': token }, signal: AbortSignal.timeout(5_000) };
    const response = await fetch(url + path, options).catch(() => null);
    if (response && response.status < 500) {
      // The timeout and a failed node can also interrupt the body.
      const body = response.status === 204 ? {} : await response.json().catch(() => null);
      if (body) {
        return { ok: response.ok, ...body };
      }
    }
    await pause();
  }
  return { ok: false, message: 'No node answers. Click again to find out whether it worked.' };
}

/** Sends one request per seat at a time, so that a late refusal cannot undo a newer hold. */
async function choose(seat) {
  if (pending.has(seat)) return;
  const buys = mine.has(seat);
  pending.add(seat);
  const reply = await put(`/api/seats/${seat}/${buys ? 'purchase' : 'hold'}`);
  pending.delete(seat);
  if (reply.ok) {
    mine.add(seat);
    show('message', buys ? `${seat} is yours: ticket ${reply.ticket}.` : `You hold ${seat}. Click it again to buy it.`);
  } else {
    if (reply.error) mine.delete(seat);
    show('message', reply.message);
  }
  render();
}

async function describe(url) {
  const node = await (await fetch(`${url}/api/node`)).json();
  servers = node.servers.length > 0 ? node.servers : [location.origin];
  show('connection', `Connected to ${node.nodeId}.`);
  Object.assign(document.getElementById('console'), { href: node.console, hidden: false });
}

function connect() {
  const events = new EventSource(`${server}/api/events`);
  events.addEventListener('plan', (event) => {
    seats = JSON.parse(event.data);
    [...mine].filter((seat) => !seats[seat]).forEach((seat) => mine.delete(seat));
    render();
    describe(server).catch(() => show('connection', 'Reconnecting'));
  });
  events.addEventListener('change', (event) => {
    for (const [seat, status] of Object.entries(JSON.parse(event.data))) {
      seats[seat] = status;
      if (status === 'FREE' && mine.delete(seat)) show('message', `Your hold on ${seat} has expired.`);
    }
    render();
  });
  events.addEventListener('error', async () => {
    events.close();
    show('connection', 'Reconnecting');
    server = after(server);
    await pause();
    connect();
  });
}

for (const row of 'ABCDEFGH') {
  for (let number = 1; number <= 12; number++) {
    const button = document.createElement('button');
    button.textContent = row + number;
    button.addEventListener('click', () => choose(row + number));
    buttons.set(row + number, button);
  }
}
document.getElementById('seats').append(...buttons.values());
render();
connect();
