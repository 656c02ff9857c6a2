const columns = { text: 'text', channel: 'uuid', topics: 'jsonb', visibility: 'text' };
const map = ({ text, channelId, topics, visibility }) => ({ text, channel: channelId, topics, visibility });

// Has a table as extensions had before channels existed, and one that asks for them.
// oxlint-disable-next-line import/no-default-export -- an extension is a default export
export default {
  apiVersion: 1,
  name: 'clubs',
  version: 1,
  tables: {
    older: { from: 'posts', includeNonPublic: true, columns, map },
    newer: { from: 'posts', includeNonPublic: true, includeChannels: true, columns, map },
  },
  typeDefs: 'extend type Query { extRows(table: String!, text: String!): JSON } extend type Mutation { extClap(postId: ID!): Boolean }',
  resolvers: {
    Mutation: {
      extClap: async (_, { postId }, context) =>
        (await context.createRecord({ collection: 'claps', key: postId, postId })).userErrors.length === 0,
    },
    Query: {
      extRows: async (_, { table, text }, context) => ({
        rows: await context.sql(`select channel, topics, visibility from ${table === 'older' ? 'older' : 'newer'} where text = $1`, [text]),
      }),
    },
  },
  beforePost: ({ text, visibility, channelId }) => (text === 'echo' ? `${visibility} ${channelId}` : undefined),
};
