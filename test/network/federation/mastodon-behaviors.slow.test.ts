import { describe, expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { withdrawLongSuspensions } from '../../../src/network/federation/activities/suspensions/withdraw.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { measureExpiry } from '../../../src/network/moderation/decisions/jobs.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { copyOfAccount, deletedOnRefetch, limitPagedRequests } from '../../support/federation/mastodon-behaviors.ts';
import { homePosts, threadTexts } from '../../support/federation/reads.ts';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

const { system, peer, other, ada, ben, follow, uriOf } = await useScriptedSite();
const { services } = system;
const bob = peer.user('bob');
const runOperation = (job: OperationName, { handle }: UserClient) => system.runOperation({ job, arguments: { handle } }, quietOperation);
const sql = (text: string) => services.database.query<Json>({ text });
await runOperation('set-operator', ada);

async function settled(): Promise<void> {
  await system.settled();
  await system.caughtUp();
}

async function decide({ handle }: UserClient, measure: string, days?: number): Promise<void> {
  const { person } = (await ada.ask(`{ moderation { case(handle: "${handle}") { person { lastDecision } } } }`)).moderation.case;
  const details = `seen: ${JSON.stringify(person.lastDecision)}, words: "Please stop.", hours: ${days ? days * 24 : null}`;
  expect(await ada.act('decide', `handle: "${handle}", measures: [${measure}], ${details}`)).toBeUndefined();
  await settled();
}

describe('the timer that deletes a suspended account', () => {
  async function newMember(handle: string) {
    const [member] = await signUp(system.origin, handle);
    await member.act('updateProfile', 'bio: "Buy now"');
    await bob.send(system, 'Follow', uriOf(member));
    await settled();
    const copy = copyOfAccount(peer, uriOf(member));
    async function passDays(days: number) {
      copy.passDays(days);
      await sql(`update ${live}.mod_record set at = at - ${days * 24 * 3_600_000}`);
      await sql(`update starling.federation_withdrawn_suspensions set expires_at = expires_at - interval '${days} days'`);
      await withdrawLongSuspensions(services);
      await settled();
      return copy.state();
    }
    return { member, passDays, state: copy.state };
  }

  test('never runs out on a suspension with an end, which continues here', async () => {
    const { member, passDays } = await newMember('long');
    const post = await member.post('Spam');
    await decide(member, 'SUSPEND', 90);
    expect([await passDays(27), await passDays(1)]).toEqual(['suspended', 'shown']);
    const updates = peer.received.length;
    expect([await passDays(3), peer.received.length]).toEqual(['shown', updates]);
    const actor = (await (await bob.get(uriOf(member))).json()) as Json;
    expect([actor['suspended'], actor['summary'], (await bob.get(uriOf(post))).status]).toEqual([undefined, '', 403]);
  });

  test('is not restarted by an extension, or by a break that the server has missed', async () => {
    const { member, passDays, state } = await newMember('again');
    await decide(member, 'SUSPEND', 14);
    await passDays(10);
    await decide(member, 'SUSPEND', 14);
    await passDays(10);
    const delivered = peer.received.length;
    await sql(`update ${live}.terms set until = 0 where user_id = (select id from ${live}.users where handle = 'again')`);
    await measureExpiry(services).run(quietOperation.signal);
    await settled();
    expect(peer.received.splice(delivered)).toHaveLength(1);
    await decide(member, 'SUSPEND', 14);
    expect([state(), await passDays(8), await passDays(5)]).toEqual(['suspended', 'shown', 'shown']);

    await decide(member, 'RESTORE');
    await passDays(7);
    await decide(member, 'SUSPEND', 7);
    expect(state()).toBe('suspended');
  });

  test('never runs out on a suspension without an end, whose withdrawal is not repeated forever', async () => {
    const { member, passDays } = await newMember('forever');
    await runOperation('suspend-user', member);
    await settled();
    expect([await passDays(27), await passDays(1), await passDays(7)]).toEqual(['suspended', 'shown', 'shown']);
    const updates = peer.received.length;
    expect([await passDays(60), peer.received.length]).toEqual(['shown', updates]);
  });
});

test('what a limit, a suspension or a block hides does not get the status that deletes it', async () => {
  const [[member], serverActor] = [await signUp(system.origin, 'hidden'), peer.user('server')];
  await serverActor.send(system, 'Follow', uriOf(ben));
  const [post, restricted] = [await member.post('Public'), await member.post('Secret', { visibility: 'FOLLOWERS' })];
  const quote = await ben.post('Look', { quote: post.id });
  const uris = [uriOf(post), `${uriOf(post)}/activity`, `${uriOf(post)}/replies`, `${system.origin}/quote-authorizations/${quote.id}`];

  await member.act('block', `handle: "${serverActor.handle}"`);
  await settled();
  expect(await deletedOnRefetch(serverActor, uris)).toEqual([]);
  await member.act('unblock', `handle: "${serverActor.handle}"`);
  await decide(member, 'LIMIT', 1);
  for (const uri of uris) expect((await serverActor.get(uri)).status, uri).toBe(403);
  expect((await serverActor.get(uriOf(restricted))).status).toBe(404);
  await decide(member, 'SUSPEND', 1);
  expect(await deletedOnRefetch(serverActor, uris)).toEqual([]);
});

describe('the limit on requests for pages', () => {
  /** Mastodon states no number of replies, so every post costs a request for a page. */
  function withReplies(note: Json, replies: readonly Json[] = []): Json {
    const next = `${note['id']}/replies?page=true`;
    peer.documents.set(next, { id: next, type: 'CollectionPage', items: replies.map(({ id }) => id) });
    return Object.assign(note, { replies: { type: 'Collection', first: { type: 'CollectionPage', next } } });
  }

  async function open({ id }: Json): Promise<() => Promise<Json>> {
    const { post } = (await ada.ask(`{ resolve(text: "${id}") { post { id backfill { id } } } }`)).resolve;
    await settled();
    return async () => ({
      ...(await ada.ask(`{ backfill(id: "${post.backfill.id}") { running } }`)).backfill,
      texts: (await threadTexts(ada, post.id)).toSorted(),
    });
  }

  async function passMinutes(minutes: number): Promise<void> {
    const earlier = (column: string) => `set ${column} = ${column} - interval '${minutes} minutes'`;
    await sql(`update starling.federation_throttles ${earlier('expires_at')}`);
    await sql(`update starling.federation_backfills ${earlier('running_until')}`);
    await sql(`update starling.federation_tasks ${earlier('due_at')} where name = 'backfill'`);
    services.federation.wakeUps.dispatchEvent(new Event('tasks'));
    await settled();
  }

  test('pauses all backfills from that server until the reset, and loses nothing', async () => {
    const [root, author] = [bob.note('Root'), peer.user('author')];
    const replies = ['A', 'B', 'C'].map((text) => withReplies(bob.note(text, { inReplyTo: root['id'] })));
    withReplies(root, replies);
    withReplies(replies[2]!, [bob.note('Nested', { inReplyTo: replies[2]!['id'] })]);
    const outbox = (author.document['outbox'] = `${author.uri}/outbox`);
    peer.documents.set(outbox, { id: outbox, type: 'OrderedCollection', first: `${outbox}?page=true` });
    const orderedItems = [author.activity('Create', author.note('Earlier')['id'])];
    peer.documents.set(`${outbox}?page=true`, { id: `${outbox}?page=true`, type: 'OrderedCollectionPage', orderedItems });
    const cy = other.user('cy');
    const elsewhere = cy.note('Elsewhere');
    const mixed = [bob, bob, cy].map((user, index) => user.note(`Mixed ${index}`, { inReplyTo: elsewhere['id'] })['id']);
    elsewhere['replies'] = { type: 'Collection', items: mixed };

    const reset = limitPagedRequests(peer, 3);
    const thread = await open(root);
    await follow(ben, author);
    peer.requests.length = 0;
    const mixedThread = await open(elsewhere);
    await passMinutes(14);
    expect(peer.requests).toEqual([]);
    expect(await thread()).toEqual({ running: true, texts: ['A', 'B', 'C'] });
    expect(await mixedThread()).toEqual({ running: true, texts: ['Mixed 2'] });
    expect(await ben.ask('{ homeBackfill { running } }')).toEqual({ homeBackfill: { running: true } });

    reset();
    await passMinutes(2);
    expect(await thread()).toEqual({ running: false, texts: ['A', 'B', 'C', 'Nested'] });
    expect(await mixedThread()).toEqual({ running: false, texts: ['Mixed 0', 'Mixed 1', 'Mixed 2'] });
    expect((await homePosts(ben)).map(({ text }) => text)).toContain('Earlier');
  });

  test('does not keep a backfill waiting forever', async () => {
    limitPagedRequests(peer, 0);
    const thread = await open(withReplies(bob.note('Never')));
    for (let count = 0; count < limits.backfillThrottlesMax; count += 1) await passMinutes(16);
    expect(await sql("select from starling.federation_tasks where name = 'backfill'")).toEqual([]);
    expect(await thread()).toEqual({ running: false, texts: [] });
  });
});
