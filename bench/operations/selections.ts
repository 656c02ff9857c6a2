import { getNamedType, isAbstractType, isObjectType, isRequiredArgument, type GraphQLField, type GraphQLNamedType } from 'graphql';
import { schema } from '../../test/support/growth/operations.ts';

// Derives what a request selects from the schema, so that a new field is timed without being listed anywhere.

export type Field = GraphQLField<unknown, unknown>;

/** Almost every path leads to these types. Inside another object, they get the fields that a list would show. */
const summaries: Readonly<Record<string, string>> = {
  User: 'id handle name followerCount viewerFollows',
  Post: 'id text createdAt likeCount repostCount replyCount viewerLikes media { url } author { id handle name }',
  Channel: 'id name memberCount viewerRole',
};

const depthMax = 2;

export const isPaginated = ({ args }: Field): boolean => args.some(({ name }) => name === 'first');

/** Selects all that needs no argument, except for further pages. It is empty for a scalar. */
export function selectionOf(type: GraphQLNamedType, depth = 0): string {
  if (isAbstractType(type)) {
    // Fields of the same name can have different types.
    const members = schema.getPossibleTypes(type).filter(({ name }) => name in summaries);
    return `{ __typename ${members.map(({ name }) => `... on ${name} { ${summaries[name]} }`).join(' ')} }`;
  }
  if (!isObjectType(type)) return '';
  if (depth > 0 && type.name in summaries) return `{ ${summaries[type.name]} }`;
  const next = /(Connection|Edge)$/.test(type.name) ? Math.max(depth, 1) : depth + 1;
  const fields = Object.values(type.getFields()).flatMap((field) => {
    const inner = getNamedType(field.type);
    const isTooDeep = next > depthMax && (isObjectType(inner) || isAbstractType(inner));
    return isTooDeep || isPaginated(field) || field.args.some(isRequiredArgument) ? [] : `${field.name} ${selectionOf(inner, next)}`;
  });
  return `{ __typename ${fields.join(' ')} }`;
}
