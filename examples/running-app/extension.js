// Runs inside Starling. It adds the feed, the leaderboard, kudos and a rule against advertising.

/** @type {import('starling/extension').Extension} */
export default {
  apiVersion: 1,
  name: 'running',
  version: 1,

  tables: {
    runs: {
      from: 'posts',
      columns: { meters: 'integer' },
      indexes: [['created_at']],
      map: ({ data }) => (data?.run ? { meters: data.run.meters } : null),
    },
    kudos: { from: 'records:kudos', columns: {}, map: () => ({}) },
  },

  feeds: {
    runs: {
      sources: ['popular'],
      async load(posts, { sql }) {
        const ids = posts.map(({ id }) => id);
        const rows = await sql('select post_id, count(*)::int from kudos where post_id = any($1) group by post_id', [ids]);
        return new Map(rows.map((row) => [row.post_id, row.count]));
      },
      // Each kudos counts as much as 5 km, and a score halves every day.
      score: ({ id, data, ageHours }, kudos) => (data?.run ? (data.run.meters + 5000 * (kudos.get(id) ?? 0)) / 2 ** (ageHours / 24) : null),
    },
  },

  typeDefs: `
    type ExtRank { user: User  meters: Int! }
    type ExtKudos { count: Int!  givenByViewer: Boolean! }
    extend type Query { extWeeklyLeaderboard: [ExtRank!] }
    extend type Post { extKudos: ExtKudos }
    extend type Mutation { extGiveKudos(postId: ID!, commandId: ID): RecordPayload }`,

  resolvers: {
    Query: {
      extWeeklyLeaderboard: (_, args, { sql }) =>
        sql(`select user_id, sum(meters)::int as meters from runs
             where created_at >= date_trunc('week', now(), 'UTC')
             group by user_id order by meters desc, user_id limit 10`),
    },
    ExtRank: { user: (row, args, context) => context.user(row.user_id) },
    Post: {
      async extKudos(post, args, { batch, sql, viewerId }) {
        const kudos = await batch('kudos', post.id, async (ids) => {
          const rows = await sql(
            `select post_id, count(*)::int, bool_or(user_id = $2) is true as "givenByViewer"
             from kudos where post_id = any($1) group by post_id`,
            [ids, viewerId],
          );
          return new Map(rows.map((row) => [row.post_id, row]));
        });
        return kudos ?? { count: 0, givenByViewer: false };
      },
    },
    Mutation: {
      // A user has at most one record for each key, so nobody can give kudos to a run twice.
      async extGiveKudos(_, { postId, commandId }, context) {
        const post = await context.post(postId);
        if (post?.userId === context.viewerId) throw context.error('You cannot give kudos to your own run.');
        return context.createRecord({ collection: 'kudos', key: post?.id ?? postId, postId, notify: post?.userId, commandId });
      },
    },
  },

  beforePost: ({ text }) => (/buy now|discount code/i.test(text) ? 'No advertising, please.' : undefined),
};
