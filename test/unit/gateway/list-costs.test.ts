import { GraphQLInt, buildSchema, getNamedType, getNullableType, isListType, isObjectType, type GraphQLNamedType } from 'graphql';
import { expect, test } from 'vitest';
import { assumedSizeOf } from '../../../src/gateway/graphql/measure.ts';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';

const fieldsOf = (type: GraphQLNamedType) => (isObjectType(type) ? Object.values(type.getFields()) : []);

function leadsToUsers(type: GraphQLNamedType, seen = new Set<GraphQLNamedType>()): boolean {
  if (seen.has(type)) return false;
  seen.add(type);
  return type.name === 'User' || fieldsOf(type).some((field) => leadsToUsers(getNamedType(field.type), seen));
}

test('query complexity counts the size of every list that can contain further lists', () => {
  const uncharged = Object.values(buildSchema(readSchemaText()).getTypeMap()).flatMap((type) =>
    fieldsOf(type)
      .filter((field) => isListType(getNullableType(field.type)) && leadsToUsers(getNamedType(field.type)))
      .filter(({ name, args }) => name !== 'edges' && !args.some((each) => each.name === 'first' && each.type === GraphQLInt))
      .filter((field) => assumedSizeOf(field) === undefined)
      .map(({ name }) => `${type.name}.${name}`),
  );
  // This list has only a few posts, and only operators can read it.
  expect(uncharged).toEqual(['MachineRoom.posts']);
});
