import {
  getNamedType,
  isEnumType,
  isInterfaceType,
  isScalarType,
  isUnionType,
  print,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputField,
  type GraphQLNamedType,
  type GraphQLType,
} from 'graphql';
import { code, page, table } from './markdown.ts';
import { areaOf, descriptionOf, linkTo, operations, roots, schema, types, type Area, type Operation } from './schema.ts';

/** The schema explains these arguments once, on the root types. */
const conventionalArguments: Readonly<Record<string, string>> = {
  first: 'The number of entries to take from the start.',
  after: 'Starts after this cursor.',
  last: 'The number of entries to take from the end.',
  before: 'Stops before this cursor.',
  atLeast: 'Waits until the result includes all writes up to this position.',
  since: 'Resumes after this position.',
};

export function graphqlAreaPage(area: Area): string {
  return page(
    `GraphQL: ${area.title}`,
    'The [GraphQL reference](../graphql.md) lists all operations, and explains pagination, idempotency and the common errors. [Error codes](../errors.md) explains each code.',
    ...roots.flatMap(({ type, title }) => {
      const listed = operations.filter(({ root, field }) => root === type && areaOf(field) === area);
      return listed.length > 0 ? [`## ${title}`, ...listed.flatMap(operationSection)] : [];
    }),
    '## Types',
    ...types.filter((type) => areaOf(type) === area).flatMap((type) => [`### ${type.name}`, descriptionOf(type), membersOf(type)]),
  );
}

function operationSection({ name, field, purpose, access, errors }: Operation): string[] {
  const input = field.args.find((argument) => argument.name === 'input');
  const rows = field.args
    .filter((argument) => argument !== input)
    .map((argument) => [
      code(argument.name),
      inputTypeOf(argument),
      descriptionOf(argument) || (conventionalArguments[argument.name] ?? ''),
    ]);
  const facts = [
    ...(input ? [`**Input:** ${inputTypeOf(input)}`] : []),
    `**Returns:** ${typeLink(field.type)}`,
    `**Access:** ${access}`,
    `**Errors:** ${errors}`,
  ];
  return [`### ${name}`, purpose, table(['Argument', 'Type', 'Description'], rows), facts.map((fact) => `- ${fact}`).join('\n')];
}

function membersOf(type: GraphQLNamedType): string {
  if (isScalarType(type)) return '';
  if (isUnionType(type)) return `One of ${type.getTypes().map(typeLink).join(', ')}.`;
  if (isEnumType(type))
    return table(
      ['Value', 'Description'],
      type.getValues().map((value) => [code(value.name), descriptionOf(value)]),
    );
  const fields = table(['Field', 'Type', 'Description'], Object.values<Field>(type.getFields()).map(fieldRow));
  return isInterfaceType(type) ? `${fields}\n\nImplemented by ${schema.getPossibleTypes(type).map(typeLink).join(', ')}.` : fields;
}

type Field = GraphQLField<unknown, unknown> | GraphQLInputField;

function fieldRow(field: Field): string[] {
  if (!('args' in field)) return [code(field.name), inputTypeOf(field), descriptionOf(field)];
  const signatures = field.args.map((argument) => `${argument.name}: ${String(argument.type)}${defaultOf(argument)}`);
  const notes = field.args.filter(({ description }) => description).map((argument) => `${code(argument.name)}: ${descriptionOf(argument)}`);
  return [
    code(signatures.length > 0 ? `${field.name}(${signatures.join(', ')})` : field.name),
    typeLink(field.type),
    [descriptionOf(field), ...notes].join('<br>'),
  ];
}

function inputTypeOf(input: GraphQLArgument | GraphQLInputField): string {
  return typeLink(input.type) + defaultOf(input);
}

function defaultOf({ astNode }: GraphQLArgument | GraphQLInputField): string {
  return astNode?.defaultValue ? ` = ${print(astNode.defaultValue).replace('{  }', '{}')}` : '';
}

/** Built-in scalars have no section to link to. */
function typeLink(type: GraphQLType): string {
  const named = getNamedType(type);
  return named.astNode ? `[${code(String(type))}](${linkTo(named.name, named)})` : code(String(type));
}
