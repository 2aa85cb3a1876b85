// Connects the page's buttons and file inputs to their handlers.

/** Calls the handler that an element with `data-act` names, for clicks and for Enter and Space on drawings. */
export function delegate(handlers) {
  const run = (event) => {
    const source = event.target.closest?.('[data-act]');
    const handler = source && handlers[source.dataset.act];
    // Selecting a row's text must not open the row.
    if (handler && !(source.nodeName === 'TR' && getSelection().toString())) {
      event.preventDefault();
      handler(source);
    }
  };
  document.addEventListener('click', run);
  document.addEventListener('keydown', (event) => {
    const isDrawing = event.target instanceof SVGElement;
    if (isDrawing && (event.key === 'Enter' || event.key === ' ')) {
      run(event);
    }
  });
}

/** Closes a dialog that only shows something when its backdrop is pressed. All others may hold an edit or a request. */
export function dismissOnBackdrop() {
  document.addEventListener('pointerdown', ({ target }) => {
    // The backdrop counts as the dialog itself; its content is in a child.
    if (target instanceof HTMLDialogElement && target.hasAttribute('data-dismissible')) {
      target.close();
    }
  });
}

/** Calls back with a file that was chosen or dropped. */
export function files(input, opened) {
  input.addEventListener('change', () => {
    if (input.files.length > 0) {
      opened(input.files[0]);
      input.value = '';
    }
  });
  addEventListener('dragover', (event) => {
    if (event.dataTransfer.types.includes('Files')) {
      event.preventDefault();
      document.body.classList.add('dropping');
    }
  });
  addEventListener('dragleave', (event) => {
    if (event.relatedTarget === null) {
      document.body.classList.remove('dropping');
    }
  });
  addEventListener('drop', (event) => {
    document.body.classList.remove('dropping');
    if (event.dataTransfer.files.length > 0) {
      event.preventDefault();
      if (!document.querySelector('dialog[open]')) {
        opened(event.dataTransfer.files[0]);
      }
    }
  });
}
