import { importsOf, lineAt, type SourceFile } from './source-files.ts';

export const areas = [
  'model',
  'visibility',
  'instance',
  'identity',
  'graph',
  'content',
  'messaging',
  'moderation',
  'feeds',
  'federation',
  'integration',
  'monitoring',
  'extension',
];

const federationLayers = ['protocol', 'server', 'stores', 'delivery', 'activities', 'inbox', '*'];

/** A folder may import itself and the folders in earlier rows. A name that ends in `/*` means only the files directly in that folder. */
const order: readonly (readonly string[])[] = [
  // The package's public type declarations.
  ['bin'],
  ['src/text', 'src/i18n'],
  ['src/platform'],
  ['src/config'],
  ['src/events', 'src/transport', 'src/media'],
  ['src/meters'],
  ['src/actors', 'src/projections'],
  ['src/gateway'],
  ...areas
    .flatMap((area) => (area === 'federation' ? federationLayers.map((layer) => `${area}/${layer}`) : area))
    .map((folder) => [`src/network/${folder}`]),
  ['src/network/*'],
  ['src/api'],
  ['src/import'],
  ['src/node'],
  ['src/operations'],
  ['src/cli'],
  ['src/main.ts'],
];

interface Layer {
  readonly name: string;
  readonly rank: number;
}

const layers: readonly Layer[] = order.flatMap((names, rank) => names.map((name) => ({ name, rank })));

const layerOf = (path: string): Layer | undefined =>
  layers.find(({ name }) => `${path}/`.startsWith(`${name}/`) || path.replace(/[^/]+$/, '*') === name);

/** Describes every dependency that points the wrong way, and every file outside the known folders. */
export function importOrderViolations(files: readonly SourceFile[]): string[] {
  const services = declaredServices(files);
  return files
    .filter(({ path }) => path.startsWith('src/'))
    .flatMap((file) => {
      const own = layerOf(file.path);
      if (own === undefined) return [`${file.path} belongs to no layer`];
      const isForbidden = (target: string | undefined) => {
        const other = target === undefined ? own : layerOf(target);
        return other !== own && (other === undefined || other.rank >= own.rank);
      };
      return [
        ...importsOf(file).flatMap(({ target, line }) => (isForbidden(target) ? `${file.path}:${line} imports ${target}` : [])),
        ...usedServices(file).flatMap(({ name, line }) =>
          isForbidden(services.get(name)) ? `${file.path}:${line} uses services.${name}` : [],
        ),
      ];
    });
}

/** Features add their services to the context with `declare module`, so using one is a dependency that no import shows. Maps names to files. */
function declaredServices(files: readonly SourceFile[]): Map<string, string> {
  return new Map(
    files.flatMap(({ path, text }) => {
      const members = /interface NetworkServices \{([^]*?)\n {2}\}/.exec(text)?.[1] ?? '';
      return [...members.matchAll(/readonly (\w+)/g)].map(([, name]) => [name!, path] as const);
    }),
  );
}

function usedServices({ text }: SourceFile): { name: string; line: number }[] {
  const uses = /\bservices\.(\w+)|\bservices: \{([\w, ]+)\}|\{([\w, ]+)\}\]? = [^;\n]*\bservices\]?;|NetworkServices(?:\[|, )(['\w |]+)/g;
  return [...text.matchAll(uses)].flatMap((use) =>
    (use.slice(1).join(' ').match(/\w+/g) ?? []).map((name) => ({ name, line: lineAt(text, use.index) })),
  );
}

/** Lists the files of each import cycle. */
export function importCycles(files: readonly SourceFile[]): string[][] {
  const imported = new Map(files.map((file) => [file.path, importsOf(file).flatMap(({ target }) => target ?? [])]));
  const cycles: string[][] = [];
  const done = new Set<string>();
  const walk = (path: string, importers: readonly string[]): void => {
    const start = importers.indexOf(path);
    if (start >= 0) cycles.push(importers.slice(start));
    if (start >= 0 || done.has(path)) return;
    for (const next of imported.get(path) ?? []) walk(next, [...importers, path]);
    done.add(path);
  };
  for (const { path } of files) walk(path, []);
  return cycles;
}
