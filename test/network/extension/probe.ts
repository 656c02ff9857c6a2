import type { Extension, Feed, Resolver } from '../../../bin/extension.d.ts';

/** The code that a test wants the extension to run. */
export const probe: { resolve?: Resolver; beforePost?: Extension['beforePost']; feed?: Partial<Feed> } = {};

const resolve: Resolver = (...args) => probe.resolve?.(...args);
const probeFeed: Feed = {
  sources: ['home', 'liked', 'popular'],
  load: (...args) => probe.feed?.load?.(...args),
  score: (...args) => (probe.feed?.score ? probe.feed.score(...args) : 1),
};
const types = ['Int', 'Long', 'Float', 'String', 'DateTime', 'JSON', 'Post', 'User', 'RecordPayload'];

// oxlint-disable-next-line import/no-default-export -- the extension API requires it
export default {
  apiVersion: 1,
  name: 'probe',
  version: 1,
  tables: {
    lengths: { from: 'posts', columns: { length: 'integer' }, map: (post) => ({ length: post.text.length }) },
    notes: { from: 'records:notes', columns: { note: 'text' }, map: (record) => ({ note: record.data?.['note'] }) },
  },
  feeds: { probe: probeFeed, 'also-probe': probeFeed },
  typeDefs: `
    type ExtItem { post: Post, at: DateTime, total: Long!, items: [ExtItem!] }
    type ExtNotePayload { position: Position, userErrors: [UserError!]!, post: Post }
    extend type Query {
      ${types.map((type) => `ext${type}: ${type}`).join('\n')}
      extItems(first: Int = 5): [ExtItem!]
      extLength(id: ID!): Int
    }
    extend type Post { extLength: Int, extNote: String, extProbe(factor: Int): JSON }
    extend type User { extNotes: Int, extProbe: JSON }
    extend type Mutation {
      extAddNote(postId: ID!, commandId: ID): ExtNotePayload
      extRemoveNote(postId: ID!): RecordPayload
      extProbe: RecordPayload
    }`,
  resolvers: {
    Query: {
      ...Object.fromEntries(types.map((type) => [`ext${type}`, resolve])),
      extItems: resolve,
      extLength: async (_, { id }, { sql }) => (await sql('select length from lengths where id = $1', [id]))[0]?.length,
    },
    Post: {
      extLength: async ({ id }, _, { sql }) => (await sql('select length from lengths where id = $1', [id]))[0]?.length,
      extNote: async ({ id }, _, { sql }) => (await sql('select note from notes where post_id = $1', [id]))[0]?.note,
      extProbe: resolve,
    },
    User: {
      extNotes: async ({ id }, _, { sql }) => (await sql('select count(*) from notes where user_id = $1', [id]))[0].count,
      extProbe: resolve,
    },
    Mutation: {
      extAddNote: async (_, { postId, commandId }, { createRecord, post }) => ({
        ...(await createRecord({ collection: 'notes', key: postId, postId, data: { note: 'Nice' }, commandId })),
        post: post(postId),
      }),
      extRemoveNote: (_, { postId }, { deleteRecord }) => deleteRecord({ collection: 'notes', key: postId }),
      extProbe: resolve,
    },
  },
  beforePost: (post, context) => probe.beforePost?.(post, context),
} satisfies Extension;
