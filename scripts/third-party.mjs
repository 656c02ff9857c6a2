// Collects the licenses of all bundled packages.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The folders of the packages that these files belong to. */
export function packagesOf(files) {
  const folders = files.map((file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0]);
  return folders.filter((folder) => folder !== undefined);
}

/** Concatenates the packages' licenses. @throws if a package has none, so that it cannot be omitted silently. */
export function licensesOf(folders) {
  const parts = [...new Set(folders)].toSorted().map((folder) => {
    const { name, version, license, author } = readPackage(folder);
    const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice|thirdpartynotices)/i.test(file));
    if (files.length === 0 && license === undefined) throw new Error(`${name} has no license`);
    const texts = files.map((file) => readFileSync(join(folder, file), 'utf8').trim());
    const by = typeof author === 'object' ? author.name : author;
    return [`## ${name} ${version} (${license})`, ...(texts.length > 0 ? texts : [`Copyright ${by ?? `the authors of ${name}`}`])].join(
      '\n\n',
    );
  });
  return `# Third-party code in this build\n\n${[...new Set(parts)].join('\n\n')}\n`;
}

export function readPackage(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}
