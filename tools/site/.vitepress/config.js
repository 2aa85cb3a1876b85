import { readFileSync } from 'node:fs';

/** The sidebar has the sections of docs/README.md, and their links to pages. */
function sidebar() {
  const sections = readFileSync('target/pages/docs/index.md', 'utf8').split('\n## ').slice(1);
  return sections.map((section) => ({
    text: section.split('\n')[0],
    collapsed: false,
    items: [...section.matchAll(/\[(.*?)\]\((\S*\.md)\)/g)].map(([, text, link]) => ({
      text: text.replace(/^\w/, (first) => first.toUpperCase()).replaceAll('`', ''),
      link,
    })),
  }));
}

function diagrams(markdown) {
  const fence = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, index, ...rest) =>
    tokens[index].info === 'mermaid'
      ? `<MermaidDiagram source="${markdown.utils.escapeHtml(tokens[index].content)}" />`
      : fence(tokens, index, ...rest);
}

export default {
  title: 'vertx-raft',
  description: 'A Raft toolkit for Vert.x 5',
  base: process.env.SITE_BASE ?? '/',
  srcDir: 'target/pages',
  outDir: 'target/site',
  cacheDir: 'target/cache',
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    attrs: { disable: true },
    // The anchors of GitHub, which the pages link to.
    anchor: { slugify: (heading) => heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-') },
    config: diagrams,
  },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/' },
      { text: 'Javadoc', link: '/javadoc/index.html', target: '_self' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: 'local' },
  },
};
