// Saves an outage report as a self-contained HTML file.

import { h } from './dom.js';

const SHEETS = ['base.css', 'sections.css', 'outages.css'];

async function styles() {
  const links = [...document.querySelectorAll('link')]
    .filter((link) => link.rel === 'stylesheet' && SHEETS.some((name) => link.href.endsWith(`/${name}`)));
  const texts = await Promise.all(links.map(async (link) => (await fetch(link.href)).text()));
  return texts.join('\n');
}

/** A copy of the report without its interactive elements. */
function still(report) {
  const copy = report.cloneNode(true);
  copy.querySelectorAll('button').forEach((button) => button.replaceWith(h('span', { class: 'when' }, button.textContent)));
  copy.querySelectorAll('details').forEach((details) => { details.open = true; });
  copy.querySelectorAll('[tabindex]').forEach((element) => element.removeAttribute('tabindex'));
  return copy;
}

/** Serializes a node, escaping its text. */
const markup = (node) => new XMLSerializer().serializeToString(node);

/** Downloads the report. */
export async function saveReport(outage, report) {
  const page = `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${markup(document.createTextNode(outage.headline))}</title>
<style>${await styles()}</style></head>
<body class="saved">${markup(still(report))}</body>
</html>
`;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([page], { type: 'text/html' }));
  link.download = `${outage.id}.html`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}
