// The data of the growth test. Each fan adds one item to every collection.

import { eventually } from '../wait-for.ts';
import { createChannelMembers } from './channel-activity.ts';
import { createArchive, growArchive } from './channel-search.ts';
import { channelAccounts, createChannels, growChannels } from './channels.ts';
import { createFilteredTimelines, growFilteredTimelines, growOpenChannels } from './filters.ts';
import { growNotificationKinds } from './notification-kinds.ts';
import { buryClassics, createClassics } from './ranked-feeds.ts';
import type { Site } from './site.ts';
import { growChannelCases } from './channel-cases.ts';
import { createFloodedChannel, floodChannel } from './removals.ts';
import { createFollowedThreads, growFollowedThreads } from './thread-follows.ts';

/** Only this share of the fans joins the list, which is limited to 500 members, and takes the steps that are costly. */
export const smallShare = 0.4;

/** There is one remote user for this many fans. */
const fansPerRemoteUser = 4;

const concurrency = 32;

/** Has a page of posts. Everything since then has been fetched, and is older. */
export const veteran = 'veteran@remote.example';

const accounts = [
  // Posts a lot. Every fan follows this account, and reacts to `<post>`.
  'star',
  // Follows only the star, and likes and bookmarks all of the star's posts.
  'reader',
  // Follows every fan, and has a conversation with each.
  'friend',
  // Has a follow request and a message request from every fan.
  'private',
  // Has left a group with each of many fans.
  'leaver',
  // Blocks every fan.
  'hermit',
  // Mutes every fan.
  'muter',
  // Follows every remote user.
  'traveler',
  // Has a page of old posts with images and hashtags, and has written only replies since.
  'replier',
  // Filters notifications from strangers, and is mentioned by every fan.
  'shy',
  // Has a record, a follow and an edit from every fan in their notifications, and one follow request.
  'celebrity',
  ...channelAccounts,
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
  await site.direct.addRemoteUser('veteran');
  await followRemote(site, veteran);
  for (let count = 0; count < 25; count += 1)
    for (const author of ['replier', veteran]) await site.direct.post(author, { text: '#birds #world #rare', hasMedia: true });
  ids['post'] = await site.post('star');
  ids['quoted'] = await site.post('star');
  ids['poll'] = await site.post('star', { poll: { options: ['Yes', 'No'], seconds: 86_400, changeable: true } });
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
  ids['mastodon.veteran'] = (await site.get('reader', `/api/v1/accounts/lookup?acct=${veteran}`)).body.id;
  await createChannels(site);
  await createChannelMembers(site);
  await createFollowedThreads(site);
  await createClassics(site);
  await createArchive(site);
  await createFloodedChannel(site);
  await createFilteredTimelines(site);
}

async function followRemote({ direct }: Site, handle: string): Promise<void> {
  await direct.send('traveler', { type: 'FollowUser', followeeId: direct.idOf(handle) });
  await direct.send(handle, { type: 'AcceptFollower', followerId: direct.idOf('traveler') });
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
  const someFans = newFans.slice(0, newFans.length * smallShare);
  const { ids } = site;
  // A command costs a fraction of a request, so only the steps that need the gateway's lookups use it.
  const { addRemoteUser, idOf, post, send } = site.direct;
  const numberOf = (fan: string) => Number(fan.slice('fan'.length));

  await step((fan) => site.signUp(fan));
  await step((fan) => send(fan, { type: 'FollowUser', followeeId: idOf('star') }));
  await step((fan) => send(fan, { type: 'SetFollowOptions', followeeId: idOf('star'), notify: true }));
  await step((fan) => send(fan, { type: 'FollowUser', followeeId: idOf('private') }));
  await step((fan) => send('friend', { type: 'FollowUser', followeeId: idOf(fan) }));
  await step((handle) => site.mutate('friend', 'addToList', { id: '<list>', handle }), someFans);
  await step((fan) => send('muter', { type: 'MuteUser', otherId: idOf(fan) }));
  await step((fan) => send('hermit', { type: 'BlockUser', otherId: idOf(fan) }));

  await growNotificationKinds(site, step);
  await growFollowedThreads(site, step);
  await buryClassics(site, step);
  await growFilteredTimelines(site, step);

  const byStar = (postId: string | undefined) => ({ postId: postId!, authorId: idOf('star') });
  await step(async (fan) => {
    const postId = await post(fan, { inReplyTo: byStar(ids['post']) });
    // The order `BEST` ranks only replies that have reactions.
    await send('replier', { type: 'LikePost', postId, authorId: idOf(fan) });
  });
  await step((fan) => send(fan, { type: 'Repost', ...byStar(ids['post']) }));
  const textOf = (fan: string) => `Look, @shy #topic${fan} #trend${Math.floor(numberOf(fan) / 10)}`;
  await step((fan) => post(fan, { text: textOf(fan), details: { quote: byStar(ids['quoted']) } }));
  await step((fan) => send(fan, { type: 'LikePost', ...byStar(ids['post']) }));
  // The first fans' hearts and unlisted emoji are buried under ever more of one emoji.
  const emojiOf = (fan: string) => (numberOf(fan) < 60 ? ['❤️', '🐦', '🎉'][numberOf(fan) % 3] : '👍');
  await step((fan) => send(fan, { type: 'LikePost', ...byStar(ids['quoted']), emoji: emojiOf(fan) }));
  await step((fan) => send(fan, { type: 'Vote', postId: ids['poll'], choices: [0], isLate: false }));

  const remoteNameOf = (fan: string) => `remote${Math.floor(numberOf(fan) / fansPerRemoteUser)}`;
  const remoteOf = (fan: string) => `${remoteNameOf(fan)}@remote.example`;
  const oneForEachRemote = newFans.filter((fan) => numberOf(fan) % fansPerRemoteUser === 0);
  await step((fan) => addRemoteUser(remoteNameOf(fan)), oneForEachRemote);
  await step((fan) => followRemote(site, remoteOf(fan)), oneForEachRemote);
  await step((fan) => post(remoteOf(fan), { historyAt: numberOf(fan) + 1 }), oneForEachRemote);
  await step((fan) => post(veteran, { historyAt: numberOf(fan) + 1 }));
  await step((fan) => post(remoteOf(fan), { text: '#world' }));
  // This one belongs on the first page of the traveler's home timeline.
  await post('remote0@remote.example', { historyAt: Date.now() });
  ids['mastodon.remotePost'] = (await site.get('reader', '/api/v1/timelines/public?remote=true', 1)).body[0].id;
  ids['mastodon.fan'] = (await site.get('reader', '/api/v1/accounts/lookup?acct=fan0')).body.id;

  const parent = { postId: await site.post('root'), authorId: idOf('root') };
  await step(() => post('replier', { inReplyTo: parent }));
  const posts = new Map<string, string>();
  await step(async (fan) =>
    posts.set(fan, await post('star', { text: 'Another sunrise #birds @hermit', details: { topics: ['sky:sun'] } })),
  );
  await step((fan) => send('reader', { type: 'LikePost', ...byStar(posts.get(fan)) }));
  await step((fan) => send('reader', { type: 'BookmarkPost', ...byStar(posts.get(fan)) }));
  await growChannels(site, step);
  await growArchive(site, step);
  await growOpenChannels(site, step);
  await floodChannel(site, step);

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
  }, someFans);
  await step(() => site.mutate('star', 'sendMessage', { conversationId: '<conversation>', text: 'Hello' }));

  await growChannelCases(site, step, someFans);
  await step((fan) => site.mutate(fan, 'report', { postId: posts.get(fan), reason: 'Spam' }), someFans);
  await step((handle) => site.mutate('root', 'decide', { handle, measures: ['WARN'], words: 'Please stop.' }), someFans);
  await step(async (fan) => {
    const { standing } = await site.query(fan, '{ standing { history { decisionId } } }');
    await site.mutate(fan, 'appeal', { decisionId: standing.history[0].decisionId, words: 'Why?' });
  }, someFans);

  // The API would hash a password for each application, and accepts only a few from one address.
  await site.database.query({
    text: `insert into starling.applications (handle, id, name, reason, command, state, created_at, expires_at)
      select 'applicant' || number, md5(number::text)::uuid, '', '', '{}', 'waiting', number, $3 from generate_series($1::int + 1, $2) number`,
    values: [site.size, size, Date.now() + 86_400_000],
  });
  const countTracked = async () => Number((await site.query('root', '{ tracker(id: "<tracker>") { amount } }')).tracker.amount);
  await eventually(async () => (await countTracked()) === size, 'the tracker has stored every post', 60_000);
  await site.settled();
  site.size = size;
}
