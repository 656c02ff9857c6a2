import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { messageTexts, relatedHandles } from '../../support/federation/reads.ts';
import { mentioning, type Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { readZip } from '../../support/zip.ts';

const { system, peer, ada, ben, follow, uriOf } = await useScriptedSite();
const { origin, host } = system;
const bob = peer.user('bob');

const run = (job: OperationName, args: Json) =>
  system.runOperation({ job, arguments: args }, { signal: new AbortController().signal, report: () => undefined });
await run('set-operator', { handle: 'ada' });

async function change(user: UserClient, mutation: string, input: string): Promise<void> {
  expect(await user.act(mutation, input)).toBeUndefined();
  await system.settled();
}
const rename = (user: UserClient, handle: string) => change(user, 'changeHandle', `handle: "${handle}"`);
const forget = (user: UserClient, handle: string) => change(user, 'forgetHandle', `handle: "${handle}"`);
const idOf = async (user: UserClient): Promise<string> => (await user.ask('{ viewer { id } }')).viewer.id;
const give = async (handle: string, user: UserClient) =>
  change(ada, 'changeHandle', `user: "${await idOf(user)}", handle: "${handle}", takeOver: true`);

const fetchActor = async (uri: string): Promise<Json> => (await (await bob.get(uri)).json()) as Json;
const lastReceived = (type: string): Json => peer.received.findLast((activity) => activity['type'] === type)!;

/** The name in the subject and the actor's URI, or the status. */
async function webFinger(name: string, resource = `acct:${name}@${host}`) {
  const response = await fetch(`${origin}/.well-known/webfinger?resource=${encodeURIComponent(resource)}`);
  const { subject, links } = (await response.json()) as Json;
  return response.ok ? [/:(.*)@/.exec(subject)![1], links.find(({ rel }: Json) => rel === 'self')?.href] : response.status;
}

/** The text of a post in which `user` was last mentioned, and each name in it with the handle that it stands for. */
async function lastMention(user: UserClient): Promise<string[]> {
  await system.settled();
  const fields = 'post { text mentionRanges { start end user { handle } } }';
  const { text, mentionRanges } = (await user.ask(`{ notifications(first: 1) { edges { node { ${fields} } } } }`)).notifications.edges[0]
    .node.post;
  return mentionRanges.map((range: Json) => `${text.slice(range['start'], range['end'])} ${range['user'].handle}`);
}

const link = (path: string, label: string): string => `<a href="${origin}${path}" class="mention">@${label}</a>`;
const tagging = (...named: (readonly [UserClient, string])[]): Json => ({
  cc: named.map(([user]) => uriOf(user)),
  tag: named.map(([user, name]) => ({ type: 'Mention', href: uriOf(user), name: `@${name}@${host}` })),
});

describe('a renamed account', () => {
  test('keeps its URI and its followers, and announces the new name', async () => {
    const [ann] = await signUp(origin, 'ann');
    await bob.send(system, 'Follow', uriOf(ann));
    await rename(ann, 'ann.smith');
    const actor = { id: uriOf(ann), preferredUsername: 'ann.smith', url: `${origin}/@ann.smith`, publicKey: { owner: uriOf(ann) } };
    expect(lastReceived('Update')).toMatchObject({ actor: uriOf(ann), object: actor });
    for (const path of ['/users/ann', '/@ann', '/@ann.smith']) expect(await fetchActor(origin + path)).toMatchObject(actor);
    expect((await bob.get(`${origin}/users/ann.smith`)).status).toBe(404);
    for (const name of ['ann', 'Ann.Smith']) expect(await webFinger(name)).toEqual(['ann.smith', uriOf(ann)]);
    for (const url of [uriOf(ann), actor.url]) expect(await webFinger('', url)).toEqual(['ann.smith', uriOf(ann)]);
    expect((await fetchActor(`${uriOf(ann)}/outbox`))['id']).toBe(`${uriOf(ann)}/outbox`);
    expect((await appAt(origin).get('accounts/lookup?acct=ann')).uri).toBe(uriOf(ann));

    await ann.post('Still me');
    await system.settled();
    expect(lastReceived('Create')).toMatchObject({ actor: uriOf(ann), object: { attributedTo: uriOf(ann) } });
  });

  test('is not found by a forgotten name', async () => {
    const [cat] = await signUp(origin, 'cat');
    await rename(cat, 'kit');
    await forget(cat, 'cat');
    expect([await webFinger('cat'), await webFinger('kit')]).toEqual([404, ['kit', uriOf(cat)]]);
    expect([(await bob.get(`${origin}/@cat`)).status, (await bob.get(uriOf(cat))).status]).toEqual([404, 200]);
  });

  test('is suspended and deleted under both names, and its address stays gone', async () => {
    const [dan, dot] = await signUp(origin, 'dan', 'dot');
    await bob.send(system, 'Follow', uriOf(dan));
    await rename(dan, 'daniel');
    await run('suspend-user', { handle: 'daniel' });
    await system.settled();
    expect(await fetchActor(uriOf(dan))).toMatchObject({ id: uriOf(dan), preferredUsername: 'daniel', suspended: true });
    for (const name of ['dan', 'daniel']) expect(await webFinger(name)).toEqual(['daniel', uriOf(dan)]);

    await run('delete-user', { handle: 'daniel' });
    await system.settled();
    expect(lastReceived('Delete')).toMatchObject({ actor: uriOf(dan), object: uriOf(dan) });
    await give('daniel', dot);
    expect([await webFinger('dan'), await webFinger('daniel'), (await bob.get(uriOf(dan))).status]).toEqual([410, 410, 410]);
  });

  test('is mentioned under either name in posts, edits and messages', async () => {
    const [eve] = await signUp(origin, 'eve');
    await rename(eve, 'evi');
    await rename(eve, 'eve.b');
    for (const [path, label, tags] of [
      ['/@eve', 'eve', tagging([eve, 'eve'])],
      ['/@eve.b', 'eve.b', tagging([eve, 'eve.b'])],
      ['/users/eve', 'eve.b', tagging([eve, 'eve.b'])],
      ['/@evi', 'evi', mentioning(uriOf(eve))],
    ] as const) {
      await bob.send(system, 'Create', bob.note(`Hi ${link(path, label)}`, tags));
      expect(await lastMention(eve)).toEqual([`@${label} eve.b`]);
    }

    const note = bob.note('Hi');
    await bob.send(system, 'Create', { ...note, ...mentioning(uriOf(ben)) });
    const updated = new Date(Date.now() + 1_000).toISOString();
    await bob.send(system, 'Update', {
      ...note,
      content: `Hi ${link('/@evi', 'evi')}, ${link('/@eve.b', 'eve.b')}`,
      updated,
      ...mentioning(uriOf(eve)),
    });
    expect(await lastMention(eve)).toEqual(['@evi eve.b', '@eve.b eve.b']);

    await bob.send(system, 'Create', bob.note(`Psst ${link('/@eve', 'eve')}`, { ...tagging([eve, 'eve']), to: [uriOf(eve)], cc: [] }));
    await system.settled();
    expect(await messageTexts(eve, bob.handle)).toEqual(['Psst @eve.b']);
  });
});

describe('after two accounts have swapped their handles', async () => {
  const [gil, hal] = await signUp(origin, 'gil', 'hal');
  const [gilId, halId] = [await idOf(gil), await idOf(hal)];
  const earlier = await bob.send(system, 'Follow', uriOf(gil));
  await give('hal', gil);
  await give('gil', hal);

  test('each keeps its address', async () => {
    for (const user of [gil, hal]) {
      expect(await webFinger(user.handle)).toEqual([user.handle, uriOf(user)]);
      const { preferredUsername, url } = await fetchActor(uriOf(user));
      expect([preferredUsername, (await fetchActor(url))['id']]).toEqual([user.handle, uriOf(user)]);
      expect((await user.ask('{ viewer { fediverseAddress } }')).viewer.fediverseAddress).toBe(`${user.handle}@${host}`);
    }
    expect((await fetchActor(`${origin}/@gil`))['id']).toBe(uriOf(hal));
  });

  test('follows, blocks and their ends reach the account that the URI names', async () => {
    const cy = peer.user('cy');
    await cy.send(system, 'Follow', uriOf(gil));
    await bob.send(system, 'Undo', earlier);
    await bob.send(system, 'Block', uriOf(hal));
    await system.settled();
    expect([await relatedHandles(gil, 'followers'), await relatedHandles(hal, 'followers')]).toEqual([[cy.handle], []]);
    expect(await hal.act('follow', `handle: "${bob.handle}"`)).toBeDefined();
    await bob.send(system, 'Undo', { type: 'Block', actor: bob.uri, object: uriOf(hal) });

    await follow(gil, bob);
    expect(lastReceived('Follow')['actor']).toBe(uriOf(gil));
    expect(await relatedHandles(gil, 'following')).toEqual([bob.handle]);
  });

  test('a remote text means whom its tags name', async () => {
    const content = `${link('/@gil', 'gil')} and ${link(`/@${halId}`, 'hal')}`;
    await bob.send(system, 'Create', bob.note(content, tagging([gil, 'gil'], [hal, 'hal'])));
    expect(await lastMention(gil)).toEqual(['@gil hal', '@hal gil']);

    await bob.send(system, 'Create', bob.note('Only for the first', { to: [uriOf(gil)], cc: [] }));
    await system.settled();
    expect([await messageTexts(gil, bob.handle), await messageTexts(hal, bob.handle)]).toEqual([['Only for the first'], []]);
  });

  test('posts and messages name them by their addresses', async () => {
    await ben.post(`@hal @${bob.handle}`);
    await change(ben, 'sendMessage', `to: ["hal", "${bob.handle}"], text: "@hal"`);
    for (const { object } of peer.received.filter(({ type }) => type === 'Create').slice(-2)) {
      expect(object.tag).toContainEqual({ type: 'Mention', href: uriOf(gil), name: `@gil@${host}` });
      expect(object.content).toContain(`<a href="${origin}/@${gilId}" class="u-url mention">@<span>gil</span>`);
    }
  });

  test("a member who uses one's full address reaches that account, and not the holder of the name", async () => {
    const { id } = await ben.post(`Only for @gil@${host}`, { visibility: 'FOLLOWERS' });
    expect(await lastMention(gil)).toEqual(['@hal hal']);
    expect(await hal.ask(`{ post(id: "${id}") { text } }`)).toEqual({ post: null });

    await change(ada, 'sendMessage', `to: ["gil@${host}"], text: "Psst"`);
    expect([await messageTexts(gil, 'ada'), await messageTexts(hal, 'ada')]).toEqual([['Psst'], []]);

    expect(await ben.ask(`{ resolve(text: "@gil@${host}") { user { id } } }`)).toEqual({ resolve: { user: { id: gilId } } });
    const app = appAt(origin);
    expect((await app.get(`accounts/lookup?acct=gil@${host}`)).uri).toBe(uriOf(gil));
    expect((await app.get(`/api/v2/search?type=accounts&q=gil@${host}`)).accounts[0].uri).toBe(uriOf(gil));
  });

  test('exported and imported lists have their addresses', async () => {
    await change(ben, 'follow', 'handle: "hal"');
    const file = join(await tempDir('renames'), 'export.zip');
    await run('export-user', { handle: 'ben', file });
    expect(readZip(file, 'following_accounts.csv')).toContain(`gil@${host}`);
    await change(ada, 'importAccountList', `kind: FOLLOWS, accounts: [{ address: "gil@${host}" }]`);
    await expect.poll(() => relatedHandles(ada, 'following')).toEqual(['hal']);
  });

  test('a later rename leaves the addresses with their owners', async () => {
    await rename(gil, 'gilbert');
    expect([await webFinger('gil'), await webFinger('hal')]).toEqual([
      ['gilbert', uriOf(gil)],
      ['hal', uriOf(hal)],
    ]);
  });
});

test('an account with a foreign handle falls back on its newest own name, and never on a forgotten one', async () => {
  const [ida, jon] = await signUp(origin, 'ida', 'jon');
  await bob.send(system, 'Follow', uriOf(ida));
  await rename(jon, 'jonas');
  await rename(ida, 'idun');
  await give('jon', ida);
  expect(await webFinger('ida')).toEqual(['idun', uriOf(ida)]);
  const { id } = (await ida.ask('{ viewer { id } }')).viewer;
  await forget(ida, 'ida');
  await forget(ida, 'idun');
  expect(lastReceived('Update')['object'].preferredUsername).toBe(id);
  expect([await webFinger('ida'), await webFinger('idun'), await webFinger(id)]).toEqual([404, 404, [id, uriOf(ida)]]);
  expect(await ben.ask(`{ user(handle: "${id}@${host}") { id } }`)).toEqual({ user: { id } });

  await forget(jon, 'jon');
  expect(await webFinger('jon')).toBe(404);
  const { id: postId } = await ben.post(`For @jon@${host}`, { visibility: 'FOLLOWERS' });
  expect(await ida.ask(`{ user(handle: "jon@${host}") { id } post(id: "${postId}") { id } }`)).toEqual({ user: null, post: null });
});

test('an account that signs up with a dotted name has a generated key', async () => {
  await signUp(origin, 'kim.lee');
  const [name, uri] = (await webFinger('kim.lee')) as string[];
  expect([name, uri]).toEqual(['kim.lee', expect.stringMatching(/\/users\/user_[\da-f]{16}$/)]);
  expect(await fetchActor(uri!)).toMatchObject({ id: uri, preferredUsername: 'kim.lee' });
});
