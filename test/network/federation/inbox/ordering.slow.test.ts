import type { ServerResponse } from 'node:http';
import { beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { findRemoteObjects } from '../../../../src/network/federation/stores/objects/queries.ts';
import { publicCollection } from '../../../../src/network/federation/protocol/document.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { homePosts, messageTexts, readPost, relatedHandles, repliesTo, threadTexts } from '../../../support/federation/reads.ts';
import type { Json, ScriptedUser } from '../../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../../support/federation/scripted-site.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { findActor } from '../../../../src/network/federation/stores/actors/queries.ts';

const { system, peer, other, ada, ben, uriOf, follow } = await useScriptedSite();
const { database } = system.services;

const start = Date.now() - 60_000;
const at = (second: number): string => new Date(start + second * 1_000).toISOString();
const idOf = async (note: Json) => (await findRemoteObjects(database, note['id']))[0]?.id;

async function storedEvents({ uri }: ScriptedUser): Promise<string[]> {
  const types: string[] = [];
  for await (const commits of system.node.log.read(userStreamOf((await findActor(database, uri))!.userId)))
    types.push(...commits.flatMap(({ events }) => events.map(({ type }) => type)));
  // Actors append these even if they change nothing.
  return types.filter((type) => !['CommandNoted', 'PostUnliked', 'RepostUndone'].includes(type));
}

test.for(seedsToRun(6))('duplicates, reordering and concurrency give the same result (seed %i)', async (seed) => {
  const user = peer.user(`seed${seed}`);
  const { activity } = user;
  const kept = await ada.post('Kept', { poll: { options: ['A', 'B', 'C'], seconds: 3_600, multiple: true } });
  const dropped = await ada.post('Dropped');
  const direct = { to: [uriOf(ada)], cc: [] };
  // Only its date tells a late duplicate from a new activity with the id of an undone one.
  function undone(undated: Json): Json[] {
    const done: Json = { ...undated, published: at(0) };
    return [done, activity('Undo', seed % 3 === 0 ? done['id'] : done)];
  }
  const versions = (note: Json): Json[] => [
    activity('Create', note),
    ...[2, 3].map((version) => activity('Update', { ...note, content: `Version ${version}`, updated: at(version) })),
  ];
  const history = [
    ...[{ inReplyTo: uriOf(kept) }, direct].flatMap((audience) => {
      const deleted = user.note('Deleted', audience);
      return [...versions(user.note('Version 1', audience)), ...versions(deleted), activity('Delete', deleted['id'])];
    }),
    ...['Like', 'Announce'].flatMap((type) => {
      const react = (post: typeof kept) => activity(type, uriOf(post), { to: publicCollection });
      return [...undone(react(dropped)), ...undone(react(kept)), react(kept)];
    }),
    ...['A', 'C'].map((name) => activity('Create', user.note('', { ...direct, name, inReplyTo: uriOf(kept) }))),
    activity('Follow', uriOf(ada)),
    ...undone(activity('Follow', uriOf(ben))),
  ];

  const random = seededRandom(seed);
  const waiting = [...history, ...history.filter(() => random.float() < 0.5)];
  async function deliverRandomly(): Promise<void> {
    while (waiting.length > 0) {
      const [next] = waiting.splice(Math.floor(random.float() * waiting.length), 1);
      expect(await user.deliver(system, next!), JSON.stringify(next)).toBe(202);
    }
  }
  await Promise.all(Array.from({ length: seed % 2 === 0 ? 8 : 1 }, deliverRandomly));
  await system.settled();

  const options = [1, 0, 1].map((voteCount) => ({ voteCount }));
  expect(await readPost(ada, kept.id)).toMatchObject({ likeCount: 1, repostCount: 1, poll: { voterCount: 1, options } });
  expect(await readPost(ada, dropped.id)).toMatchObject({ likeCount: 0, repostCount: 0 });
  expect(await repliesTo(ada, kept.id)).toMatchObject([{ text: 'Version 3' }]);
  expect(await messageTexts(ada, user.handle)).toEqual(['Version 3']);
  expect(await relatedHandles(ada, 'followers')).toContain(user.handle);
  expect(await relatedHandles(ben, 'followers')).toEqual([]);

  const before = await storedEvents(user);
  for (const each of history) await user.deliver(system, each);
  expect(await storedEvents(user)).toEqual(before);
  await system.caughtUp();
  expect(await readPost(ada, kept.id)).toMatchObject({ likeCount: 1, repostCount: 1 });
});

describe('threads', () => {
  const [author, stranger] = [peer.user('author'), other.user('stranger')];
  const ancestorsOf = async (note: Json): Promise<string[]> => threadTexts(ben, (await idOf(note))!, 'linesAbove');
  async function publish(note: Json): Promise<Json> {
    await author.send(system, 'Create', note);
    await system.settled();
    return note;
  }
  beforeAll(() => follow(ben, author));

  test('missing ancestors are fetched up to a limit, and stay out of the home timeline', async () => {
    let parent = stranger.note('Ancestor');
    for (let count = 0; count < limits.remoteAncestorsMax; count += 1) parent = stranger.note('Ancestor', { inReplyTo: parent['id'] });
    expect(await ancestorsOf(await publish(author.note('Reply', { inReplyTo: parent['id'] })))).toHaveLength(limits.remoteAncestorsMax);
    expect((await homePosts(ben)).map(({ text }) => text)).not.toContain('Ancestor');
  });

  test('a parent that could not be fetched joins its reply when it arrives', async () => {
    const parent = author.note('Late');
    peer.documents.delete(parent['id']);
    const reply = await publish(author.note('Early', { inReplyTo: parent['id'] }));
    await publish(parent);
    expect(await ancestorsOf(reply)).toEqual(['Late']);
    expect(await readPost(ben, (await idOf(parent))!, 'replyCount linesBelow { post { text } }')).toEqual({
      replyCount: 1,
      linesBelow: [{ post: { text: 'Early' } }],
    });
  });

  test("an edit of a stranger's reply can overtake its Create", async () => {
    const parent = await publish(author.note('Known'));
    const reply = stranger.note('First version', { inReplyTo: parent['id'] });
    await stranger.send(system, 'Update', { ...reply, content: 'Second version', updated: at(1) });
    await stranger.send(system, 'Create', reply);
    await system.settled();
    expect(await repliesTo(ben, (await idOf(parent))!)).toMatchObject([{ text: 'Second version' }]);
  });

  test("a like of another server's post is ignored, whether it arrives before or after the post", async () => {
    const note = author.note('Liked elsewhere');
    await stranger.send(system, 'Like', note['id']);
    await publish(note);
    await stranger.send(system, 'Like', note['id']);
    await system.caughtUp();
    expect(await readPost(ben, (await idOf(note))!, 'likeCount')).toEqual({ likeCount: 0 });
  });

  test('posts that reply to each other can be read', async () => {
    const first = author.note('First');
    first['inReplyTo'] = author.note('Second', { inReplyTo: first['id'] })['id'];
    expect((await ancestorsOf(await publish(first))).length).toBeLessThan(2);
    expect((await threadTexts(ben, (await idOf(first))!)).length).toBeLessThan(2);
  });

  test('a forwarded Delete is not lost while the post is being fetched', async () => {
    const note = stranger.note('Short-lived', { inReplyTo: uriOf(await ada.post('Root')) });
    await stranger.send(system, 'Create', note);
    const fetching = new Promise<ServerResponse>((resolve) => {
      other.intercept = (_, response) => {
        resolve(response);
        return true;
      };
    });
    await author.deliver(system, stranger.activity('Update', note));
    const response = await fetching;
    other.intercept = undefined;
    other.documents.set(note['id'], 410);
    await author.deliver(system, stranger.activity('Delete', note['id']));
    response.writeHead(200, { 'content-type': 'application/activity+json' }).end(JSON.stringify(note));
    await system.settled();
    expect(await idOf(note)).toBeUndefined();
  });
});

test('verify finds no fault afterwards', async () => {
  const { faults } = await verifySystem({ log: system.node.log, database }, { sample: { users: 30, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
