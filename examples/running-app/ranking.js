// Ranks runs from the event feed. The ranking lives in memory, and is rebuilt from the beginning of the feed after a restart.
// It need not know about blocks, suspensions or private accounts, because `posts(ids:)` applies each viewer's permissions and mutes.

const dayMs = 24 * 60 * 60 * 1000;

/** @param {import('starling-client').ServerClient} client */
export function createRanking(client) {
  const runs = new Map();
  let cursor;
  let reading = Promise.resolve();

  /** @param {import('starling-client').FeedEvent} event */
  function apply({ type, userId, time, data }) {
    switch (type) {
      case 'post.created':
      case 'post.edited':
        if (data.data?.run)
          runs.set(data.postId, {
            userId,
            time: Date.parse(data.createdAt ?? time),
            fans: new Set(),
            ...runs.get(data.postId),
            meters: data.data.run.meters,
          });
        else runs.delete(data.postId);
        break;
      case 'post.deleted':
        runs.delete(data.postId);
        break;
      case 'record.created':
        if (data.collection === 'kudos') runs.get(data.postId)?.fans.add(userId);
        break;
      // A deleted account's posts and records have no events of their own.
      case 'user.deleted':
        for (const [id, run] of runs) {
          if (run.userId === userId) runs.delete(id);
          else run.fans.delete(userId);
        }
        break;
      default:
      // Ignore all other types, including those of future releases.
    }
  }

  async function readNewEvents() {
    for await (const event of client.events({ after: cursor, follow: false })) {
      apply(event);
      cursor = event.id;
    }
  }

  return {
    async top(count) {
      // Catching up first ensures that a user's own new run is included. Concurrent requests take turns.
      reading = reading.then(readNewEvents, readNewEvents);
      await reading;
      const now = Date.now();
      // Each kudos counts as much as 5 km, and a score halves every day.
      const score = ({ meters, fans, time }) => (meters + 5000 * fans.size) / 2 ** ((now - time) / dayMs);
      return [...runs.keys()].sort((a, b) => score(runs.get(b)) - score(runs.get(a))).slice(0, count);
    },
  };
}
