// Lists of buttons that are one tab stop each: the arrow keys up and down go from one to the next.

/**
 * Makes the elements of a list that match the selector one tab stop.
 *
 * @return to be called after the list was drawn
 */
export function rove(list, selector) {
  let current = null;
  const keyOf = (stop) => stop.closest('[data-key]')?.dataset.key ?? stop.textContent;
  const stops = () => [...list.querySelectorAll(selector)];
  const mark = () => {
    const all = stops();
    const chosen = all.find((stop) => keyOf(stop) === current) ?? all[0];
    all.forEach((stop) => stop.setAttribute('tabindex', stop === chosen ? '0' : '-1'));
  };
  list.addEventListener('focusin', (event) => {
    const stop = event.target.closest(selector);
    if (stop) {
      current = keyOf(stop);
      mark();
    }
  });
  list.addEventListener('keydown', (event) => {
    const all = stops();
    const at = all.indexOf(event.target.closest(selector));
    const next = at < 0 ? null : { ArrowDown: all[at + 1], ArrowUp: all[at - 1] }[event.key];
    if (next) {
      next.focus();
    }
    if (at >= 0 && ['ArrowDown', 'ArrowUp'].includes(event.key)) {
      event.preventDefault();
    }
  });
  return mark;
}

/**
 * Makes the links and buttons of only one row of a table tab stops. The arrow keys, Home and End move between rows.
 *
 * @return to be called after the table was drawn
 */
export function roveRows(holder) {
  let current = null;
  const stopsOf = (row) => [...row.querySelectorAll('a, button')];
  const rows = () => [...holder.querySelectorAll('tbody tr')].filter((row) => stopsOf(row).length > 0);
  const mark = () => {
    const all = rows();
    const chosen = all.find((row) => row.dataset.key === current) ?? all[0];
    all.forEach((row) => stopsOf(row).forEach((stop) => stop.setAttribute('tabindex', row === chosen ? '0' : '-1')));
  };
  holder.addEventListener('focusin', (event) => {
    current = event.target.closest('tbody tr')?.dataset.key ?? current;
    mark();
  });
  holder.addEventListener('keydown', (event) => {
    const all = rows();
    const at = all.indexOf(event.target.closest('tbody tr'));
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[event.key];
    if (at >= 0 && to !== undefined) {
      event.preventDefault();
      const stops = stopsOf(all[to] ?? all[at]);
      (stops.find((stop) => stop.nodeName === event.target.nodeName) ?? stops[0]).focus();
    }
  });
  return mark;
}
