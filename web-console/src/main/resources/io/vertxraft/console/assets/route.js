// The URL fragment: `#tab/item?at=1785000031000&search=n1`. Every part is optional. `#at=…` alone is the older form.
// All parameters except `at` are the filters of the tab, so that a reload, Back and a copied link show the same.

const DEFAULT_TAB = 'overview';

/** The current route: tab, item, filters by name, and atMs, which is null for the present. */
export function route() {
  const hash = location.hash.slice(1);
  const [path, query] = (hash.startsWith('at=') ? `?${hash}` : hash).split('?');
  const [tab, item] = path.split('/');
  const { at = '', ...filters } = Object.fromEntries(new URLSearchParams(query));
  return { tab: tab || DEFAULT_TAB, item: item || null, filters, atMs: /^\d{1,15}$/.test(at) ? Number(at) : null };
}

/**
 * The fragment of the current route with some parts changed. Naming another tab resets the item and the filters.
 * `changes.filters` changes only the filters that it names; an empty value, null or false removes one.
 */
export function href(changes) {
  const current = route();
  const kept = 'tab' in changes ? { ...current, item: null, filters: changes.tab === current.tab ? current.filters : {} } : current;
  const { tab, item, atMs } = { ...kept, ...changes };
  const query = new URLSearchParams(Object.entries({ at: atMs, ...kept.filters, ...changes.filters })
    .filter(([, value]) => ![null, undefined, '', false].includes(value))).toString();
  return `#${tab}${item ? `/${item}` : ''}${query ? `?${query}` : ''}`;
}

/** Changes the route without a new entry in the browser's history and without a hashchange event. */
export function replaceRoute(changes) {
  history.replaceState(null, '', href(changes));
}

/**
 * Keeps form controls and the filters of the route equal.
 *
 * @param controls the input, checkbox or select of each filter, by its name. The first option of a select is its default.
 * @param changed called after the user has changed one
 * @returns a function that shows the route's filters in the controls, and returns the filters; call it on each draw
 */
export function bindFilters(controls, changed) {
  const entries = Object.entries(controls);
  for (const [name, control] of entries) {
    control.addEventListener('input', () => {
      replaceRoute({ filters: { [name]: control.type === 'checkbox' ? control.checked : control.selectedIndex !== 0 && control.value } });
      changed();
    });
  }
  return () => {
    const { filters } = route();
    for (const [name, control] of entries) {
      const value = filters[name] ?? control.options?.[0]?.value ?? '';
      if (control.type === 'checkbox') {
        control.checked = value === 'true';
      } else if (control.value !== value) {
        control.value = value;
      }
    }
    return filters;
  };
}
