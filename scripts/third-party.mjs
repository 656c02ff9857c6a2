// Copies GraphiQL's files into the build, and collects the licenses of all bundled packages.
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const graphiql = {
  'react.js': 'react/umd/react.production.min.js',
  'react-dom.js': 'react-dom/umd/react-dom.production.min.js',
  'graphql-ws.js': 'graphql-ws/umd/graphql-ws.min.js',
  'graphiql.js': 'graphiql/graphiql.min.js',
  'graphiql.css': 'graphiql/graphiql.min.css',
};

/** Copies GraphiQL's assets. Returns the names of the packages that they come from, and the folders of all that they contain. */
export function copyGraphiql(packages, folder) {
  mkdirSync(folder, { recursive: true });
  for (const [name, path] of Object.entries(graphiql)) copyFileSync(join(packages, path), join(folder, name));
  // GraphiQL's bundle includes all its dependencies.
  const [names, found] = [Object.values(graphiql).map((path) => path.split('/')[0]), new Set()];
  for (const name of names) addWithDependencies(join(packages, name), found);
  return { names, folders: [...found] };
}

function addWithDependencies(folder, found) {
  if (found.has(folder)) return;
  found.add(folder);
  for (const name of Object.keys(readPackage(folder).dependencies ?? {})) addWithDependencies(findPackage(name, folder), found);
}

/** Resolves a package as Node does, starting with the nearest node_modules. */
function findPackage(name, from) {
  const folder = join(from, 'node_modules', name);
  if (existsSync(join(folder, 'package.json'))) return folder;
  if (from === dirname(from)) throw new Error(`${name} is not installed`);
  return findPackage(name, dirname(from));
}

/** The folders of the packages that these files belong to. */
export function packagesOf(files) {
  const folders = files.map((file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0]);
  return folders.filter((folder) => folder !== undefined);
}

/** Concatenates the packages' licenses. @throws if a package has none, so that it cannot be omitted silently. */
export function licensesOf(folders) {
  const parts = [...new Set(folders)].toSorted().map((folder) => {
    const { name, version, license, author } = readPackage(folder);
    const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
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
