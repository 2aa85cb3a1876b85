// The URL fragment: `#tab/item?at=1785000031000&range=1h`. Every part is optional. `#at=…` alone is the older form.

const DEFAULT_TAB = 'overview';

/** The current route: tab, item, range and atMs, which is null for the present. */
export function route() {
  const hash = location.hash.slice(1);
  const [path, query] = (hash.startsWith('at=') ? `?${hash}` : hash).split('?');
  const [tab, item] = path.split('/');
  const parameters = new URLSearchParams(query);
  const at = parameters.get('at') ?? '';
  return {
    tab: tab || DEFAULT_TAB,
    item: item || null,
    range: parameters.get('range'),
    atMs: /^\d{1,15}$/.test(at) ? Number(at) : null,
  };
}

/** The fragment of the current route with some parts changed. Naming a tab resets the item and the range. */
export function href(changes) {
  const { tab, item, range, atMs } = { ...route(), ...('tab' in changes && { item: null, range: null }), ...changes };
  const query = [atMs !== null && `at=${atMs}`, range && `range=${encodeURIComponent(range)}`].filter(Boolean).join('&');
  return `#${tab}${item ? `/${item}` : ''}${query ? `?${query}` : ''}`;
}

/** Changes the route without a new entry in the browser's history and without a hashchange event. */
export function replaceRoute(changes) {
  history.replaceState(null, '', href(changes));
}
