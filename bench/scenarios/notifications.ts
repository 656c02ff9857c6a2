import { request } from '../documents.ts';
import { atMost, type Result } from '../harness.ts';
import { httpSide, type Requests } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

const user = 'id handle name avatar { previewUrl }';
const notification = `kind createdAt post { id url text createdAt likeCount replyCount viewerLikes author { ${user} } }`;
const selections = {
  notifications: `id isNew actor { ${user} } ${notification}`,
  notificationGroups: `id isNew actorCount actors { ${user} } latest { ${notification} }`,
};

type Load = Omit<Requests, 'tokens'>;

function graphql(field: keyof typeof selections, after: string | null): Load {
  const document = `query ($after: String) { page: ${field}(first: 20, after: $after) { edges { cursor node { ${selections[field]} } } } }`;
  return { bodies: [request(document, { after })], expect: '{"data":{"page":{"edges":[{' };
}

const mastodon = (version: string, query: string): Load => ({
  path: `/api/${version}/notifications?limit=20${query}`,
  bodies: [],
  expect: '"favourite"',
});

/** Compares a page of 20 groups with a page of 20 single notifications. */
export async function* measureNotifications(testbed: Testbed): AsyncGenerator<Result> {
  const { schedule, viralLikes: likes } = testbed.sizes;
  const system = await testbed.startSystem('notifications');
  try {
    testbed.progress('notifications: adding likes');
    const { member, star, top } = await system.call('addNotifications', { likes, texts: testbed.texts.slice(0, 100) });
    await system.settle();
    const maxId = `&max_id=${'9'.repeat(18)}`;
    const pages: Readonly<Record<string, readonly [Load, Load]>> = {
      'unchanged GraphQL': [graphql('notifications', null), graphql('notificationGroups', null)],
      'uncached GraphQL': [graphql('notifications', top), graphql('notificationGroups', top)],
      'unchanged Mastodon': [mastodon('v1', ''), mastodon('v2', '')],
      'uncached Mastodon': [mastodon('v1', maxId), mastodon('v2', maxId)],
    };
    for (const [handle, situation] of [
      [member, ''],
      [star, `, with ${likes.toLocaleString('en-US')} likes`],
    ] as const) {
      const tokens = (await system.call('openSessions', { handles: [handle] })).map(({ token }) => token);
      const sideOf = (load: Load) => httpSide(testbed, system, { tokens, connections: 1, ...load });
      for (const [name, [singles, groups]] of Object.entries(pages)) {
        const title = `CPU per ${name} page of groups${situation}`;
        testbed.progress(`notifications: ${name}${situation}`);
        yield comparisonResult(
          { scenario: 'notifications', unit: 'µs CPU', title, baselineDescription: 'single notifications', target: atMost(1.5) },
          await measureSides(schedule, { baseline: sideOf(singles), subject: sideOf(groups) }),
          cpuMicrosOf,
        );
      }
    }
  } finally {
    await system.stop();
  }
}
