import { readFileSync, readdirSync } from 'node:fs';
import { Kind, parse, print } from 'graphql';
import type { LoadedExtension } from '../../network/extension/module/load.ts';
import { extensionDefinitions } from './extension/definitions.ts';

/**
 * Builds the published schema from every feature's `schema.graphql` and the extension module. Type extensions are merged, because some
 * tools do not support `extend`.
 * @throws {InvalidExtension}
 */
export function readSchemaText(extension?: LoadedExtension): string {
  const folder = new URL('../../network/', import.meta.url);
  const featurePaths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('/schema.graphql'));
  const texts = [...new Set(['model/schema.graphql', ...featurePaths.toSorted()])].map((path) =>
    readFileSync(new URL(path, folder), 'utf8'),
  );
  const core = parse(texts.join('\n'), { noLocation: true }).definitions;
  const all = extension ? [...core, ...extensionDefinitions(extension, core)] : core;
  const extensions = all.filter((definition) => definition.kind === Kind.OBJECT_TYPE_EXTENSION);
  const definitions = all
    .filter((definition) => definition.kind !== Kind.OBJECT_TYPE_EXTENSION)
    .map((type) => {
      if (type.kind !== Kind.OBJECT_TYPE_DEFINITION) return type;
      const parts = [type, ...extensions.filter(({ name }) => name.value === type.name.value)];
      return { ...type, fields: parts.flatMap(({ fields = [] }) => fields) };
    });
  return `${print({ kind: Kind.DOCUMENT, definitions })}\n`;
}

/** The schema that the gateway executes. Relay requires the published `node` to have one argument, but other clients may pass `atLeast` too. */
export function readExecutableSchemaText(extension?: LoadedExtension): string {
  return readSchemaText(extension).replace('node(id: ID!)', 'node(id: ID!, atLeast: Position)');
}
