import {
  isAbstractType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isObjectType,
  isScalarType,
  type GraphQLSchema,
  type GraphQLType,
} from 'graphql';

// GraphQL Code Generator would import every feature's row types into this one file, which all features import. Here the features register their
// types in `Sources` instead, so that imports keep pointing one way.

const header = [
  '// Generated from the schema by `npm run generate`. Do not edit.',
  "import type { Position } from '../../../events/position.ts';",
  "import type { Sources } from './sources.ts';",
  '',
  'export type Source<Type extends keyof ObjectTypes> = Type extends keyof Sources ? Sources[Type] : ObjectTypes[Type];',
].join('\n');

const scalars: Readonly<Record<string, string>> = {
  Boolean: 'boolean',
  DateTime: 'number',
  Float: 'number',
  ID: 'string',
  Int: 'number',
  JSON: 'object | string | number | boolean',
  Long: 'number',
  Position: 'Position',
  String: 'string',
};

/** The TypeScript module from which `Resolvers` is derived. */
export function resolverTypes(schema: GraphQLSchema): string {
  const types = Object.values(schema.getTypeMap())
    .filter(({ name }) => !name.startsWith('__'))
    .toSorted(byName);
  const objects = types.filter(isObjectType).map((type) => ({ name: type.name, fields: Object.values(type.getFields()).toSorted(byName) }));
  const declarations = [
    ...types.filter(isEnumType).map((type) =>
      union(
        type.name,
        type.getValues().map(({ name }) => `'${name}'`),
      ),
    ),
    ...types.filter(isAbstractType).map((type) => union(type.name, schema.getPossibleTypes(type).toSorted(byName).map(nonNullTypeOf))),
    ...types
      .filter(isInputObjectType)
      .map((type) => `export interface ${type.name} ${block(Object.values(type.getFields()).map(property))}`),
    `export interface ObjectTypes ${block(objects.map(({ name, fields }) => `${name}: ${block(fields.map(property))}`))}`,
    `export interface FieldArguments ${block(
      objects.flatMap((type) =>
        type.fields.filter(({ args }) => args.length > 0).map(({ name, args }) => `'${type.name}.${name}': ${block(args.map(property))}`),
      ),
    )}`,
  ];
  return `${[header, ...declarations].join('\n\n')}\n`;
}

/** A value with a default is always present, although a client may still send null. */
function property({ name, type, default: defaultValue }: { name: string; type: GraphQLType; default?: unknown }): string {
  return `readonly ${name}${isNonNullType(type) || defaultValue !== undefined ? '' : '?'}: ${typeOf(type)}`;
}

function typeOf(type: GraphQLType): string {
  return isNonNullType(type) ? nonNullTypeOf(type) : `${nonNullTypeOf(type)} | null`;
}

function nonNullTypeOf(type: GraphQLType): string {
  if (isNonNullType(type)) return nonNullTypeOf(type.ofType);
  if (isListType(type)) return `ReadonlyArray<${typeOf(type.ofType)}>`;
  if (isObjectType(type)) return `Source<'${type.name}'>`;
  const name = isScalarType(type) ? scalars[type.name] : type.name;
  if (name === undefined) throw new Error(`Add the scalar ${type.name} to scripts/generate/resolver-types.ts.`);
  return name;
}

const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);
const union = (name: string, members: readonly string[]): string => `export type ${name} = ${members.join(' | ')};`;
const block = (members: readonly string[]): string =>
  `{\n${members.map((member) => `${member};\n`.replaceAll(/^(?=.)/gm, '  ')).join('')}}`;
