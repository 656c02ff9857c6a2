import { Readable } from 'node:stream';
import { beforeAll, expect, test } from 'vitest';
import type { FeedEvent } from '../../../../client/src/events.ts';
import { streamOwner } from '../../../../src/events/ids.ts';
import { lastPositionOf } from '../../../../src/events/position.ts';
import { openEventFeed } from '../../../../src/network/event-feed.ts';
import { ownPosts } from '../../../../src/network/monitoring/trackers/sources/own-posts.ts';
import type { RecordedResponse } from '../../../../src/operations/verify/records.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { outbox, postsOn, runImport, writeFiles } from '../../../support/archives.ts';
import { allCommits, secret } from '../../../support/editions.ts';
import { getEvents } from '../../../support/event-feed.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { eraseLog } from '../../../support/redacted-copy.ts';
import { serverKey } from '../../../support/server-api.ts';
import { userClient } from '../../../support/user-client.ts';

const { site, join } = useModeratedSite({ serverKeys: serverKey });
let ada: Member;
let keptId: string;
let deletedId: string;
let eventsBefore: readonly FeedEvent[];
let responses: RecordedResponse[];

beforeAll(async () => {
  ada = await join();
  const ben = await join();
  deletedId = (await ada.post(secret)).id;
  keptId = (await ada.post('kept', { commandId: 'post' })).id;
  await ada.act('deletePost', `id: "${deletedId}" commandId: "delete"`);
  await ben.act('follow', `handle: "${ada.handle}"`);
  await ben.post(secret);
  await ben.act('deleteAccount', `password: "${password}"`);
  eventsBefore = await getEvents(site.system.urls[0]);
  const { log } = site.system.node;
  responses = (await allCommits(log)).flatMap((commit) => {
    const [userId, commandId] = [streamOwner(commit.stream), commit.metadata?.commandId];
    return userId && commandId ? { userId, commandId, outcome: 'accepted', position: lastPositionOf(log.id, commit), type: 'any' } : [];
  });
  await eraseLog(site.system);
});

test('the event feed flags redacted events, omits placeholders, and accepts every earlier cursor', async () => {
  const [url] = site.system.urls;
  const events = await getEvents(url);
  const remaining = eventsBefore.filter(({ type }) => type !== 'follow.created');
  expect(remaining).toHaveLength(eventsBefore.length - 1);
  expect(events.map(({ id }) => id)).toEqual(remaining.map(({ id }) => id));
  const posts = events.flatMap((event) => (event.type === 'post.created' ? `${event.data.text}:${event.redacted}` : []));
  expect(posts).toEqual([':true', 'kept:undefined', ':true']);
  for (const { id: after } of eventsBefore) expect(await getEvents(url, { after })).toEqual(events.filter(({ id }) => id > after));

  const { entries } = userClient(url, 'server', serverKey).listen('events(types: ["post.created"]) { redacted }');
  await expect.poll(() => entries, { timeout: 20_000 }).toEqual([true, false, true].map((redacted) => ({ redacted })));
});

test('the feed of the command line needs no database to read a redacted log', async () => {
  const { log, clock } = site.system.node;
  const feed = openEventFeed({ log, clock }, { internal: true });
  const { events } = await feed.read({ signal: quietOperation.signal }).finally(() => feed.close());
  expect(events.join()).toContain('"redacted":true');
  expect(events.join()).not.toContain(secret);
});

test('a timeline subscription resumes from the position of an erased post', async () => {
  const { position } = eventsBefore.find(({ type }) => type === 'post.created')!;
  const { entries } = ada.listen(`homeTimeline(since: "${position}") { node { text } }`);
  await expect.poll(() => entries, { timeout: 20_000 }).toEqual([{ node: { text: 'kept' } }]);
});

test('a tracker that was behind collects only the remaining post', async () => {
  for await (const batch of ownPosts(site.system.node.log, async () => undefined).read('', quietOperation.signal)) {
    expect(batch.messages.map(({ text }) => text)).toEqual(['kept']);
    break;
  }
});

test('commands whose content remains can still be retried', async () => {
  const tail = await site.system.node.log.tail();
  expect((await ada.post('kept', { commandId: 'post' })).id).toBe(keptId);
  expect(await ada.act('deletePost', `id: "${deletedId}" commandId: "delete"`)).toBe('ok');
  expect(await site.system.node.log.tail()).toEqual(tail);
});

test('verify finds no fault, even in the commands that clients recorded earlier', async () => {
  const { log, readSide } = site.system.node;
  const options = { sample: { users: 10, seed: 1 }, responses: Readable.from(responses) };
  const { faults } = await verifySystem({ log, database: readSide!.database }, options, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});

test.for(['table', 'archive'])('importing the %s again restores neither an erased post nor an erased account', async (format) => {
  const { system } = site;
  const user = await join();
  const { handle } = user;
  const posts = await writeFiles(
    format === 'table'
      ? { 'posts.csv': `author,text\n${handle},${secret}\n${handle},kept\n` }
      : { 'outbox.json': outbox(handle, { content: secret }, { content: 'kept' }) },
  );
  await runImport(system, { posts, sameUsers: handle });
  await system.caughtUp();
  const [{ id, text }] = await postsOn(user, handle, 'id text');
  expect(text).toBe(secret);
  for (const [mutation, input] of Object.entries({ deletePost: `id: "${id}"`, deleteAccount: `password: "${password}"` })) {
    expect(await user.act(mutation, input)).toBe('ok');
    await eraseLog(system);
    const tail = await system.node.log.tail();
    await runImport(system, { posts, sameUsers: handle });
    expect(await system.node.log.tail()).toEqual(tail);
  }
});
