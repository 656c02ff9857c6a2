import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const readPage = (path: string) => readFileSync(join(root, path), 'utf8');

/** All that is written for people, but the changelog: that one names what is gone. */
export const pages = [
  'README.md',
  'bench/README.md',
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
];

const madeByTheReader = 'docker/.env';

/** Links of a page and names of files in it that lead nowhere. */
export function deadEnds(page: string): string[] {
  const text = readPage(page);
  const links = [...text.matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link]) => link!);
  const files = [...text.matchAll(/`((?:src|test|docs|docker|scripts)\/[\w./-]+)`/g)].map(([, path]) => path!);
  return [
    ...links.filter((link) => !leadsSomewhere(page, link)),
    ...files.filter((path) => path !== madeByTheReader && !existsSync(join(root, path))),
  ];
}

function leadsSomewhere(page: string, link: string): boolean {
  const [path = '', heading] = link.split('#');
  const target = path === '' ? page : join(dirname(page), path);
  if (!existsSync(join(root, target))) return false;
  return heading === undefined || anchorsOf(readPage(target)).includes(heading);
}

/** As GitHub makes them of headings. */
function anchorsOf(text: string): string[] {
  return [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}
