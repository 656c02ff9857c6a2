// The data of the growth test. Each fan adds one item to every collection.

import { eventually } from '../wait-for.ts';
import type { Site } from './site.ts';

/** A list is limited to 500 members, so only this share of the fans joins it. */
export const listShare = 0.4;

const concurrency = 32;

const accounts = [
  // Posts a lot. Every fan follows this account, and reacts to `<post>`.
  'star',
  // Follows only the star, and likes and bookmarks all of the star's posts.
  'reader',
  // Follows every fan, and has a conversation with each.
  'friend',
  // Has a follow request and a message request from every fan.
  'private',
  // Has left a group with every fan.
  'leaver',
  // Blocks every fan.
  'hermit',
  // Mutes every fan.
  'muter',
  // Has a page of old posts, and has written only replies since.
  'replier',
  // Filters notifications from strangers, and is mentioned by every fan.
  'shy',
];

/** Creates the accounts, posts and other owners of the collections. */
export async function createOwners(site: Site): Promise<void> {
  const { ids } = site;
  await site.createOperator();
  for (const handle of accounts) await site.signUp(handle);
  await site.query('private', 'mutation { lockAccount(input: {}) { position } }');
  await site.mutate('shy', 'changePrivacy', { strangersApart: true });
  for (const handle of ['reader', 'hermit']) await site.mutate(handle, 'follow', { handle: 'star' });
  await site.mutate('reader', 'setFollowOptions', { handle: 'star', notify: true, hideReposts: true });
  for (let count = 0; count < 25; count += 1) await site.post('replier');
  ids['post'] = await site.post('star');
  ids['quoted'] = await site.post('star');
  ids['poll'] = await site.post('star', { poll: { options: ['Yes', 'No'], seconds: 86_400 } });
  ids['list'] = (await site.mutate('friend', 'createList', { title: 'Fans' }, 'list { id }')).list.id;
  ids['tracker'] = (await site.mutate('root', 'launchTracker', { track: ['sunrise'] }, 'tracker { id }')).tracker.id;
  const { message } = await site.mutate('star', 'sendMessage', { to: ['reader'], text: 'Hello' }, 'message { conversation { id } }');
  ids['conversation'] = message.conversation.id;
  // A deep page of Mastodon notifications examines a fixed number of older messages, which must exist at both sizes.
  for (let count = 0; count < 70; count += 1)
    for (const handle of ['reader', 'private']) await site.mutate('star', 'sendMessage', { to: [handle], text: 'Hello' });
  await site.caughtUp();

  for (const handle of accounts) {
    ids[`mastodon.${handle}`] = (await site.get(handle, '/api/v1/accounts/verify_credentials')).body.id;
    ids[handle] = (await site.query(handle, '{ viewer { id } }')).viewer.id;
  }
  const statuses = (await site.get('star', '/api/v1/accounts/<mastodon.star>/statuses')).body;
  for (const [index, name] of ['poll', 'quoted', 'post'].entries()) ids[`mastodon.${name}`] = statuses[index].id;
  ids['mastodon.list'] = (await site.get('friend', '/api/v1/lists')).body[0].id;
}

/**
 * Grows every collection to `size` items. All fans finish a step before the next begins, so a page contains the same kinds of items at every
 * size, and the items of later steps bury those of earlier ones.
 */
export async function growCollections(site: Site, size: number): Promise<void> {
  const newFans = Array.from({ length: size - site.size }, (_, index) => `fan${site.size + index}`);
  async function step(act: (fan: string) => Promise<unknown>, fans = newFans): Promise<void> {
    const queue = fans.values();
    const work = async () => {
      for (const fan of queue) await act(fan);
    };
    await Promise.all(Array.from({ length: concurrency }, work));
    await site.caughtUp();
  }

  await step((fan) => site.signUp(fan));
  await step((fan) => site.mutate(fan, 'follow', { handle: 'star' }));
  await step((fan) => site.mutate(fan, 'setFollowOptions', { handle: 'star', notify: true }));
  await step((fan) => site.mutate(fan, 'follow', { handle: 'private' }));
  await step((handle) => site.mutate('friend', 'follow', { handle }));
  await step((handle) => site.mutate('friend', 'addToList', { id: '<list>', handle }), newFans.slice(0, newFans.length * listShare));
  await step((handle) => site.mutate('muter', 'mute', { handle }));
  await step((handle) => site.mutate('hermit', 'block', { handle }));

  await step((fan) => site.post(fan, { inReplyTo: '<post>' }));
  await step((fan) => site.mutate(fan, 'repost', { id: '<post>' }));
  await step((fan) => site.post(fan, { text: `Look, @shy #topic${fan}`, quote: '<quoted>' }));
  await step((fan) => site.mutate(fan, 'like', { id: '<post>' }));
  await step((fan) => site.mutate(fan, 'vote', { id: '<poll>', choices: [0] }));

  const parent = await site.post('root');
  await step(() => site.post('replier', { inReplyTo: parent }));
  const posts = new Map<string, string>();
  await step(async (fan) => posts.set(fan, await site.post('star', { text: 'Another sunrise #birds @hermit' })));
  await step((fan) => site.mutate('reader', 'like', { id: posts.get(fan) }));
  await step((fan) => site.mutate('reader', 'bookmark', { id: posts.get(fan) }));

  await step((fan) => site.mutate(fan, 'sendMessage', { to: ['friend'], text: 'Hello' }));
  await step((fan) => site.mutate(fan, 'sendMessage', { to: ['private'], text: 'Hello' }));
  await step(async (fan) => {
    const { message } = await site.mutate(
      fan,
      'sendMessage',
      { to: ['leaver', 'replier'], text: 'Hello' },
      'message { conversation { id } }',
    );
    await site.mutate('leaver', 'leaveGroup', message.conversation);
  });
  await step(() => site.mutate('star', 'sendMessage', { conversationId: '<conversation>', text: 'Hello' }));

  await step((fan) => site.mutate(fan, 'report', { postId: posts.get(fan), reason: 'Spam' }));
  await step((handle) => site.mutate('root', 'decide', { handle, measures: ['WARN'], words: 'Please stop.' }));
  await step(async (fan) => {
    const { standing } = await site.query(fan, '{ standing { history { decisionId } } }');
    await site.mutate(fan, 'appeal', { decisionId: standing.history[0].decisionId, words: 'Why?' });
  });

  // The API would hash a password for each application, and accepts only a few from one address.
  await site.database.query({
    text: `insert into starling.applications (handle, id, name, reason, command, state, created_at, expires_at)
      select 'applicant' || number, md5(number::text)::uuid, '', '', '{}', 'waiting', number, $3 from generate_series($1::int + 1, $2) number`,
    values: [site.size, size, Date.now() + 86_400_000],
  });
  const countTracked = async () => Number((await site.query('root', '{ tracker(id: "<tracker>") { amount } }')).tracker.amount);
  await eventually(async () => (await countTracked()) === size, 'the tracker has stored every post', 60_000);
  site.size = size;
}
