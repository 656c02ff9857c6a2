import { getNamedType, getNullableType, isAbstractType, isListType, isObjectType, parse, validate, type GraphQLNamedType } from 'graphql';
import { expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { listSizeOf } from '../../../src/gateway/graphql/list-size.ts';
import { measure } from '../../../src/gateway/graphql/measure.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { networkApi } from '../../support/network-api.ts';

const schema = createSchema(networkApi);
const fieldsOf = (type: GraphQLNamedType) => (isObjectType(type) ? Object.values(type.getFields()) : []);
const typesIn = (type: GraphQLNamedType): readonly GraphQLNamedType[] =>
  isAbstractType(type) ? schema.getPossibleTypes(type) : fieldsOf(type).map((field) => getNamedType(field.type));

/** Whether a selection on this type can be nested without end. Other types, such as an image, are plain values. */
const isEndless = (type: GraphQLNamedType, path: readonly GraphQLNamedType[] = []): boolean =>
  path.includes(type) || typesIn(type).some((inner) => isEndless(inner, [...path, type]));

test('every list states its size with @listSize or "first", unless its items are plain values', () => {
  const unsized = Object.values(schema.getTypeMap())
    .filter(({ name }) => !name.startsWith('__'))
    .flatMap((type) =>
      fieldsOf(type)
        .filter((field) => isListType(getNullableType(field.type)) && isEndless(getNamedType(field.type)))
        // The field that returns a connection has the size of its edges.
        .filter((field) => field.name !== 'edges' && !listSizeOf(field))
        .map(({ name }) => `${type.name}.${name}`),
    );
  expect(unsized).toEqual([]);
});

const fragments = {
  user: 'on User { id handle name }',
  content: `on Post { id text createdAt contentWarning author { ...user viewerFollows } mentions { ...user } likeCount repostCount
    media { url width height } poll { options { text } } channel { id name } }`,
  card: 'on Post { ...content inReplyTo { ...content } quote { post { ...content } } }',
};

function complexityOf(operation: string): number {
  let source = operation;
  for (const [name, text] of Object.entries(fragments).toReversed())
    if (source.includes(`...${name}`)) source += ` fragment ${name} ${text}`;
  expect(validate(schema, parse(source))).toEqual([]);
  return measure(schema, parse(source)).complexity(undefined, {});
}

const page = (node: string) => `{ edges { cursor node { ${node} } } pageInfo { hasNextPage endCursor } }`;
const line = '{ id parentId post { ...content quote { post { ...content } } } }';

test.for([
  ['a home timeline', `{ homeTimeline(first: 50) ${page('...card')} }`],
  ['a long page of posts', `{ publicTimeline(first: 100) ${page('...content')} }`],
  ['a thread', `{ post(id: "1") { ...card linesAbove ${line} linesBelow(first: 30) ${line} } }`],
  ['a profile', `{ user(handle: "ada") { ...user pinnedPosts { ...card } followers ${page('...user')} posts ${page('...card')} } }`],
  [
    'a channel',
    `{ channel(id: "1") { name pinnedPosts { ...card } posts ${page('...card linesBelow(first: 3) { post { ...content } }')} } }`,
  ],
  ['notifications', `{ unreadNotifications notifications(first: 50) ${page('kind actor { ...user } post { ...card }')} }`],
  ['discovery', '{ trendingPosts { ...card } suggestions { user { ...user pinnedPosts { ...content } } followedBy { ...user } } }'],
  ['live posts', 'subscription ($ids: [ID!]!) { postStates(ids: $ids) { id post { ...content } } }'],
])('%s is within the complexity limit', ([, operation]) => {
  expect(complexityOf(operation!)).toBeLessThanOrEqual(limits.queryComplexityMax);
});

test.for([
  ['the posts of mentioned users', `{ homeTimeline ${page(`mentions { posts ${page('id')} }`)} }`],
  ['mentions in mentions', '{ post(id: "1") { mentions { pinnedPosts { mentions { pinnedPosts { id } } } } } }'],
  ['threads in a thread', '{ post(id: "1") { linesAbove { post { linesAbove { post { id text } } } } } }'],
])('%s exceed the complexity limit', ([, operation]) => {
  expect(complexityOf(operation!)).toBeGreaterThan(limits.queryComplexityMax);
});
