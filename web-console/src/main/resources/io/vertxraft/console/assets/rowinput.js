// The behaviour that the forms and dialogs of the Rows tab share.

import { indented } from './jsontree.js';

/** Puts JSON into a text area, and fits the area's height to it. */
export function fill(area, json) {
  area.value = indented(json);
  area.rows = Math.max(4, area.value.split('\n').length + 1);
}

export function onSubmit(form, submitted) {
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    submitted();
  });
}
