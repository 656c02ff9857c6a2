import { posix } from 'node:path';
import {
  Kind,
  NoUnusedFragmentsRule,
  Source,
  parse,
  print,
  specifiedRules,
  stripIgnoredCharacters,
  validate,
  visit,
  type ExecutableDefinitionNode,
  type FragmentDefinitionNode,
  type GraphQLSchema,
} from 'graphql';
import { OperationTypes } from './operation-types.ts';

/** The named operations and fragments of all files, by name. */
export type Definitions = ReadonlyMap<string, ExecutableDefinitionNode>;

const rules = specifiedRules.filter((rule) => rule !== NoUnusedFragmentsRule);
const suffixes = { query: 'Query', mutation: 'Mutation', subscription: 'Subscription' };

/**
 * Parses GraphQL files, given by their paths. Every file can use the fragments of the others.
 * @throws {Error} with the file and line of each mistake.
 */
export function parseDefinitions(schema: GraphQLSchema, files: Readonly<Record<string, string>>): Definitions {
  const definitions = Object.entries(files).flatMap(([path, text]) => parse(new Source(text, path)).definitions);
  const errors = validate(schema, { kind: Kind.DOCUMENT, definitions }, rules);
  if (errors.length > 0) throw new Error(errors.join('\n\n'));
  return new Map((definitions as ExecutableDefinitionNode[]).map((definition) => [typeNameOf(definition), definition]));
}

/** Generates `NAME.generated.ts` for each `NAME.graphql`. `query Home` becomes the type `HomeQuery` and the string `homeQuery`. */
export function operationModules(schema: GraphQLSchema, all: Definitions): Record<string, string> {
  const paths = new Set([...all.values()].map(modulePathOf));
  return Object.fromEntries([...paths].map((path) => [path, operationModule(schema, all, path)]));
}

/** The complete text that is sent for an operation. */
export function documentOf(operation: ExecutableDefinitionNode, all: Definitions): string {
  return [operation, ...fragmentsOf(operation, all)].map(textOf).join('');
}

function importStatement([specifier, names]: [string, Set<string>]): string {
  const list = [...names].toSorted();
  return list.every((name) => name.startsWith('type '))
    ? `import type { ${list.map((name) => name.slice('type '.length)).join(', ')} } from '${specifier}';`
    : `import { ${list.join(', ')} } from '${specifier}';`;
}

function operationModule(schema: GraphQLSchema, all: Definitions, path: string): string {
  const imports = new Map<string, Set<string>>();
  const use = (kind: 'value' | 'type', name: string, from: string) => {
    const specifier = posix.relative(posix.dirname(path), from).replace(/^(?!\.)/, './');
    if (from !== path) imports.set(specifier, (imports.get(specifier) ?? new Set<string>()).add(kind === 'type' ? `type ${name}` : name));
    return name;
  };
  const types = new OperationTypes(schema, (name) => {
    const fragment = all.get(name) as FragmentDefinitionNode;
    use('type', name, modulePathOf(fragment));
    return fragment;
  });
  const valueOf = (definition: ExecutableDefinitionNode) => {
    const text = JSON.stringify(textOf(definition));
    if (isFragment(definition)) return text;
    // Fragments are referenced rather than copied, so that the bundle contains each only once.
    const fragments = [...fragmentsOf(definition, all)].map((each) => use('value', constantNameOf(each), modulePathOf(each)));
    use('type', 'Operation', 'web/base/operation.ts');
    return `(\n  ${[text, ...fragments].join(' + ')}\n) as Operation<${typeNameOf(definition)}, ${types.variablesOf(definition)}>`;
  };
  const exports = [...all.values()]
    .filter((definition) => modulePathOf(definition) === path)
    .toSorted((a, b) => Number(isFragment(b)) - Number(isFragment(a)))
    .map((each) => `export type ${typeNameOf(each)} = ${types.resultOf(each)};\nexport const ${constantNameOf(each)} = ${valueOf(each)};`);
  const header = `// Generated from ${posix.basename(path, '.generated.ts')}.graphql by \`npm run generate\`. Do not edit.`;
  return `${[[header, ...[...imports].map(importStatement).toSorted()].join('\n'), ...types.declarations(), ...exports].join('\n\n')}\n`;
}

/** Includes the fragments that are used by other fragments. */
function fragmentsOf(definition: ExecutableDefinitionNode, all: Definitions): Set<ExecutableDefinitionNode> {
  const found = new Set([definition]);
  for (const each of found) visit(each, { FragmentSpread: ({ name }) => void found.add(all.get(name.value)!) });
  found.delete(definition);
  return found;
}

/** Omits white space and the operation's name, which the server does not need. */
function textOf(definition: ExecutableDefinitionNode): string {
  return stripIgnoredCharacters(print(isFragment(definition) ? definition : { ...definition, name: undefined }));
}

function typeNameOf(definition: ExecutableDefinitionNode): string {
  if (!definition.name) throw new Error(`An operation in ${definition.loc!.source.name} has no name.`);
  return isFragment(definition) ? definition.name.value : `${definition.name.value}${suffixes[definition.operation]}`;
}

function constantNameOf(definition: ExecutableDefinitionNode): string {
  return typeNameOf(definition).replace(/^./, (first) => first.toLowerCase()) + (isFragment(definition) ? 'Fragment' : '');
}

const isFragment = (definition: ExecutableDefinitionNode) => definition.kind === Kind.FRAGMENT_DEFINITION;
const modulePathOf = ({ loc }: ExecutableDefinitionNode): string => loc!.source.name.replace(/\.graphql$/, '.generated.ts');
