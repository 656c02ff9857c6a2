import { readFileSync, readdirSync } from 'node:fs';
import { Kind, parse, print, type DefinitionNode, type DocumentNode, type FieldDefinitionNode } from 'graphql';
import type { LoadedExtension } from '../../network/extension/module/load.ts';
import { atLeast, extensionDefinitions } from './extension/definitions.ts';

/**
 * Returns the published schema.
 * @throws {InvalidExtension}
 */
export function readSchemaText(extension?: LoadedExtension): string {
  return `${print({ kind: Kind.DOCUMENT, definitions: readDefinitions(extension) })}\n`;
}

/**
 * Returns the schema that the gateway executes. Relay requires the published `node` to have one argument, but other clients may pass
 * `atLeast` too.
 * @throws {InvalidExtension}
 */
export function readExecutableSchema(extension?: LoadedExtension): DocumentNode {
  const addAtLeast = (field: FieldDefinitionNode): FieldDefinitionNode =>
    field.name.value === 'node' ? { ...field, arguments: [...field.arguments!, atLeast] } : field;
  const definitions = readDefinitions(extension).map((type) =>
    type.kind === Kind.OBJECT_TYPE_DEFINITION && type.name.value === 'Query' ? { ...type, fields: type.fields!.map(addAtLeast) } : type,
  );
  return { kind: Kind.DOCUMENT, definitions };
}

/** Combines the features' definitions with the extension module's. Type extensions are merged, because some tools do not support `extend`. */
function readDefinitions(extension: LoadedExtension | undefined): DefinitionNode[] {
  core ??= readCoreDefinitions();
  const all = extension ? [...core, ...extensionDefinitions(extension, core)] : core;
  const extensions = all.filter((definition) => definition.kind === Kind.OBJECT_TYPE_EXTENSION);
  return all
    .filter((definition) => definition.kind !== Kind.OBJECT_TYPE_EXTENSION)
    .map((type) => {
      if (type.kind !== Kind.OBJECT_TYPE_DEFINITION) return type;
      const parts = [type, ...extensions.filter(({ name }) => name.value === type.name.value)];
      return { ...type, fields: parts.flatMap(({ fields = [] }) => fields) };
    });
}

let core: readonly DefinitionNode[] | undefined;

/** Parses every feature's `schema.graphql`. */
function readCoreDefinitions(): readonly DefinitionNode[] {
  const folder = new URL('../../network/', import.meta.url);
  const featurePaths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('/schema.graphql'));
  const texts = [...new Set(['model/schema.graphql', ...featurePaths.toSorted()])].map((path) =>
    readFileSync(new URL(path, folder), 'utf8'),
  );
  return parse(texts.join('\n'), { noLocation: true }).definitions;
}
