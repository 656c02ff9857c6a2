import { readFileSync, readdirSync } from 'node:fs';
import { Kind, parse, print } from 'graphql';

/** The contract as clients are given it: `schema.graphql` here and of each subject. Each type is in one piece, since tools stumble over `extend`. */
export function readSchemaText(): string {
  const folder = new URL('../../network/', import.meta.url);
  const ofSubjects = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('/schema.graphql'));
  const texts = [...new Set(['model/schema.graphql', ...ofSubjects.toSorted()])].map((path) => readFileSync(new URL(path, folder), 'utf8'));
  const all = parse(texts.join('\n'), { noLocation: true }).definitions;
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
export function readExecutableSchemaText(): string {
  return readSchemaText().replace('node(id: ID!)', 'node(id: ID!, atLeast: Position)');
}
