import { importsOf, lineAt, withoutComments, type SourceFile } from './source-files.ts';

const sqlOrCommand = /\.query[<(]|\$\{live\}|\bsendCommand\(|\bcommands\.send\w*\(/g;
/** The CLI may pass its database to an operation, but an API may use only the request context. */
const storage = /(?<![\w/' -])(?:database|readModel)\b|[{,] (?:database|readModel)(?=,| \})/g;

const isResolver = (path: string): boolean => /^src\/network\/(?!model\/).*\/resolvers(?:\.ts$|\/)/.test(path);
const isGraphql = (path: string): boolean => isResolver(path) || /^src\/(?:api|network\/model)\/graphql\//.test(path);

/** Finds adapters that bypass the use cases, and use cases or other APIs that depend on GraphQL. */
export function adapterViolations(file: SourceFile): string[] {
  const { path } = file;
  const code = withoutComments(file.text);
  const isApi = isResolver(path) || path.startsWith('src/api/');
  const banned = isApi ? [sqlOrCommand, storage] : path.startsWith('src/cli/') ? [sqlOrCommand] : [];
  const mayImportGraphql = isGraphql(path) || path.endsWith('/feature.ts');
  return [
    ...banned.flatMap((pattern) => [...code.matchAll(pattern)]).map(({ 0: found, index }) => `${path}:${lineAt(code, index)} has ${found}`),
    ...importsOf(file)
      .filter(({ target = '' }) => !mayImportGraphql && target.startsWith('src/network/') && isGraphql(target))
      .map(({ target, line }) => `${path}:${line} imports ${target}`),
  ];
}
