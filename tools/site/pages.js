// Copies the repository's Markdown to target/pages, and adapts the links that work only in a repository.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

const ROOT = '../..';
const PAGES = 'target/pages';
const CODE_OR_LINK = /^ *```[^]*?^ *```|`[^`]*`|(!?)\[([^[\]]*)\]\(([^)#:]+)(#[^)]*)?\)/gm;

const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');

/** A README becomes the index of its directory, and no directory stays hidden. */
const sitePath = (page) => page.replace(/README\.md$/, 'index.md').replace(/^\./, '');

function adapt(page, link, image, text, path, anchor = '') {
  const target = posix.join(posix.dirname(page), path).replace(/\/$/, '');
  const linked = [target, `${target}/README.md`].find((candidate) => pages.includes(candidate));
  if (linked) {
    return `[${text}](/${sitePath(linked)}${anchor})`;
  }
  if (image || target.startsWith('docs/')) {
    cpSync(`${ROOT}/${target}`, `${PAGES}/${image ? '' : 'public/'}${target}`);
    return link;
  }
  const repository = process.env.PROJECT_URL;
  return repository ? `[${text}](${repository}/blob/${process.env.SOURCE_REF ?? 'HEAD'}/${target}${anchor})` : text;
}

rmSync(PAGES, { recursive: true, force: true });
for (const page of pages) {
  const markdown = readFileSync(`${ROOT}/${page}`, 'utf8').replace(CODE_OR_LINK, (match, image, text, path, anchor) =>
    path ? adapt(page, match, image, text, path, anchor) : match,
  );
  mkdirSync(posix.dirname(`${PAGES}/${sitePath(page)}`), { recursive: true });
  writeFileSync(`${PAGES}/${sitePath(page)}`, markdown);
}
