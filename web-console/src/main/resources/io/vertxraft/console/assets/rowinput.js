// The behaviour that the forms and dialogs of the Rows tab share.

import { indented } from './jsontree.js';

/** Puts JSON into a text area, and fits the area's height to it. */
export function fill(area, json) {
  area.value = indented(json);
  area.rows = Math.max(4, area.value.split('\n').length + 1);
}

/** Calls back when a button is pressed, but not for the second click of a double click that has revealed the button. */
export function onConfirm(button, confirmed) {
  button.addEventListener('click', (event) => event.detail > 1 || confirmed());
}

export function onSubmit(form, submitted) {
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    submitted();
  });
}
