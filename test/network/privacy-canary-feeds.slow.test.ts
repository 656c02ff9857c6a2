import { beforeAll, expect, test } from 'vitest';
import type { FeedPost } from '../../bin/extension.d.ts';
import type { Member } from '../support/moderated-site.ts';
import { probePath } from './extension/probe-system.ts';
import { probe } from './extension/probe.ts';
import { useFeedSite } from './feeds/ranked/feed-site.ts';

// The canary test for ranked feeds. The other canaries search responses for secret words. An order can also reveal a secret without
// containing it, so this test checks that secret activity changes nothing that an outsider, or an extension's feed, gets to see.

const { site, join, respond, postLiked, createChannel } = useFeedSite({ extension: probePath, rates: 'off' });

let ada: Member, friend: Member, insider: Member, outsider: Member;
let channel: string;
const publicIds: string[] = [];

beforeAll(async () => {
  [ada, friend, insider, outsider] = [await join('ada'), await join('friend'), await join('insider'), await join('outsider')];
  for (const follower of [friend, insider]) await follower.act('follow', 'handle: "ada"');
  for (const follower of [outsider, insider]) await follower.act('follow', 'handle: "friend"');
  await outsider.act('followTag', 'tag: "moth"');
  channel = await createChannel(ada, 'INVITATION', [friend, insider]);
  for (const fans of [[insider], [insider], [friend], []]) publicIds.push(await postLiked(ada, `Open #moth ${publicIds.length}`, fans));
  await postLiked(friend, 'A friendly #moth', [ada]);
});

/** Every response of every feed, with the candidates that the extension's feed received. */
async function readFeeds(viewer: Member | undefined): Promise<string[]> {
  const sources = ['home: true', 'tag: "moth"', 'user: "ada"', 'user: "friend"', `channel: "${channel}"`, `user: "${channel}"`];
  const results: string[] = [];
  for (const name of ['top', 'for-you', 'probe'])
    for (const source of ['', ...sources.map((each) => `source: { ${each} }`)])
      for (const channels of ['', 'includeChannels: true']) {
        let seen: readonly FeedPost[] = [];
        probe.feed = { load: (posts) => void (seen = posts), score: (post) => post.likes + post.reposts + post.replies };
        const feed = `name: "${name}" ${source} ${channels}`;
        const { data, errors } = await respond(viewer, feed);
        results.push(JSON.stringify([feed, data, errors, seen.map((post) => ({ ...post, ageHours: 0 }))]));
      }
  return results;
}

test('secret posts and reactions change no order, reason, cursor or candidate for an outsider', async () => {
  const before = [await readFeeds(outsider), await readFeeds(undefined)];
  expect(before[0]!.filter((result) => result.includes('Open #moth')).length).toBeGreaterThan(20);

  const secretIds = [
    await postLiked(ada, 'canaryclub #moth', [friend, insider], { channel }),
    await postLiked(friend, 'canaryfellow #moth', [ada, insider], { channel }),
    await postLiked(ada, 'canaryfollowers #moth', [friend, insider], { visibility: 'FOLLOWERS' }),
  ];
  for (const id of [publicIds[0], publicIds[3]])
    for (const user of [friend, insider]) {
      await user.act('bookmark', `id: "${id}"`);
      await user.post('canaryquote', { channel, quote: id });
      await insider.post('canaryreply', { inReplyTo: id, visibility: 'FOLLOWERS' });
    }
  await site.system.caughtUp();

  expect([await readFeeds(outsider), await readFeeds(undefined)]).toEqual(before);
  const inside = await readFeeds(insider);
  for (const name of ['top', 'for-you', 'probe'])
    for (const id of secretIds) expect(inside.filter((result) => result.startsWith(`["name: \\"${name}`)).join()).toContain(id);
});
