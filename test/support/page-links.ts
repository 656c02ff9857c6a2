import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const readPage = (path: string) => readFileSync(join(root, path), 'utf8');

const untrackedFolders = /^(\.git|\.cache|dist|coverage|lab-results|data(-.*)?|(.*\/)?node_modules)$/;

/** Lists the files of the repository. It does not use git, because the tests also run without it. */
export function findFiles(folder = ''): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return untrackedFolders.test(path) ? [] : findFiles(path);
    return [path];
  });
}

export const findPages = (folder = ''): string[] => findFiles(folder).filter((path) => path.endsWith('.md'));

/** Returns the relative links whose file or heading does not exist. */
export function brokenLinks(page: string, text = readPage(page)): string[] {
  return linksOf(page, text)
    .filter(({ target, anchor }) => !existsSync(join(root, target)) || (anchor && !anchorsOf(readPage(target)).has(anchor)))
    .map(({ link }) => link);
}

const createdByTheReader = /^docker\/\.env$|\/(?:graph\/stars|monitoring\/sign-ups)\//;

/** Returns the repository paths in code spans that do not exist. */
export function missingPaths(text: string): string[] {
  return [...text.matchAll(/`((?:src|test|docs|docker|deploy|scripts|examples|web|lab|bench)\/[\w./-]+)`/g)]
    .map(([, path]) => path!)
    .filter((path) => !createdByTheReader.test(path) && !existsSync(join(root, path)));
}

/** Returns the references to the manual in a source file whose page or section does not exist. A section is written as `"Title" in PAGE`. */
export function brokenReferences(text: string): string[] {
  return [...text.matchAll(/(?:"([^"\\\n]+)\\?" in )?(?<![\w/])(docs\/[\w/.-]+\.md)/g)]
    .filter(([, title, page = '']) => !existsSync(join(root, page)) || (title && !readPage(page).includes(`# ${title}\n`)))
    .map(([reference]) => reference);
}

/** Returns the pages that a reader can reach by following links from `start`. */
export function reachablePages(start: string): Set<string> {
  const reached = new Set([start]);
  for (const page of reached) {
    for (const { target } of linksOf(page, readPage(page))) {
      if (target.endsWith('.md') && existsSync(join(root, target))) reached.add(target);
    }
  }
  return reached;
}

/** Derives anchors from headings as GitHub does, which numbers repeated headings. */
export function anchorsOf(text: string): Set<string> {
  const anchors = new Set<string>();
  for (const [, heading] of withoutCodeBlocks(text).matchAll(/^#+ (.+)$/gm)) {
    const slug = heading!
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    let anchor = slug;
    for (let count = 1; anchors.has(anchor); count++) anchor = `${slug}-${count}`;
    anchors.add(anchor);
  }
  return anchors;
}

export function linksOf(page: string, text: string) {
  return [...withoutCodeBlocks(text).matchAll(/\]\((?![a-z]+:)([^)\s]+)\)/g)].map(([, link = '']) => {
    const [path, anchor] = link.split('#');
    return { link, anchor, target: path ? join(dirname(page), path) : page };
  });
}

function withoutCodeBlocks(text: string): string {
  return text.replaceAll(/^ *```.*?^ *```$/gms, '');
}
