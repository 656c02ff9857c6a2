import { readFileSync, readdirSync } from 'node:fs';
import { buildASTSchema } from 'graphql';
import { readExecutableSchema } from '../../src/api/graphql/schema-text.ts';
import { eventTypesModule } from './event-types.ts';
import { documentOf, operationModules, parseDefinitions } from './operations.ts';
import { resolverTypes } from './resolver-types.ts';
import { settingTypes } from './setting-types.ts';

const root = new URL('../../', import.meta.url);

const benchmarked = [
  'HomeQuery',
  'ThreadQuery',
  'NotificationsQuery',
  'RankedFeedQuery',
  'LikeMutation',
  'FollowMutation',
  'CreatePostMutation',
];

/** The generated source files, by their path from the root of the repository. */
export async function generatedFiles(): Promise<Record<string, string>> {
  const schema = buildASTSchema(readExecutableSchema());
  const definitions = parseDefinitions(schema, readSiteOperations());
  return {
    'src/network/model/graphql/schema.generated.ts': resolverTypes(schema),
    'bin/settings.generated.d.ts': settingTypes(),
    ...operationModules(schema, definitions),
    'client/src/events.ts': eventTypesModule(),
    'bench/site-operations.generated.ts': [
      "// Generated from the site's operations by `npm run generate`. Do not edit.\n",
      ...benchmarked.map((name) => `export const site${name} = ${JSON.stringify(documentOf(definitions.get(name)!, definitions))};\n`),
    ].join(''),
  };
}

/** The contents of the GraphQL files in `web/`, by path. */
export function readSiteOperations(): Record<string, string> {
  const paths = readdirSync(new URL('web', root), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.graphql'))
    .map((path) => `web/${path.replaceAll('\\', '/')}`);
  return Object.fromEntries(paths.toSorted().map((path) => [path, readFileSync(new URL(path, root), 'utf8')]));
}
