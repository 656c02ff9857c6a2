// oxlint-disable-next-line import/no-default-export -- An extension is a module's default export.
export default {
  apiVersion: 1,
  name: 'claps',
  version: 1,
  tables: { claps: { from: 'records:claps', columns: {}, map: () => ({}) } },
  typeDefs: `
    extend type Query { extClaps: Int }
    extend type Post { extFussy: Int }
    extend type Mutation { extClap(key: String!, commandId: ID): RecordPayload }`,
  resolvers: {
    Query: { extClaps: async (_, __, { sql }) => (await sql('select id from claps')).length },
    Post: { extFussy: () => 4.5 },
    Mutation: {
      extClap: (_, { key, commandId }, context) =>
        key === 'loud'
          ? { userErrors: [{ code: 'too-loud', message: 'Quiet, please.' }] }
          : context.createRecord({ collection: 'claps', key, commandId }),
    },
  },
};
