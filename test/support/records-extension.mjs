// Lets a test create and delete any record.
// oxlint-disable-next-line import/no-default-export -- an extension is a default export
export default {
  apiVersion: 1,
  name: 'records',
  version: 1,
  typeDefs: 'extend type Mutation { extCreate(input: JSON!): RecordPayload  extDelete(input: JSON!): RecordPayload }',
  resolvers: {
    Mutation: {
      extCreate: (_, { input }, context) => context.createRecord(input),
      extDelete: (_, { input }, context) => context.deleteRecord(input),
    },
  },
};
