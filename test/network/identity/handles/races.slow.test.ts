import { afterEach, expect, test, vi } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { NetworkServices } from '../../../../src/network/model/context.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { useModeratedSite } from '../../../support/moderated-site.ts';
import { seed } from '../../../support/seeds.ts';
import { ensureUser, gqlAs, serverKey } from '../../../support/server-api.ts';
import { sized } from '../../../support/soak.ts';
import { signUp } from '../../../support/user-client.ts';
import { createCustomer, lookUp, rename, renameAsProduct, trySignUp } from './site.ts';

const { site } = useModeratedSite({ serverKeys: serverKey, secondGateway: true });
afterEach(() => void vi.restoreAllMocks());

const gateway = (at: number) => site.system.urls[at % 2]!;

async function currentHandles(): Promise<Map<string, string>> {
  await site.system.caughtUp();
  const rows = await site.system.services.database.query<{ id: string; handle: string }>({ text: `select id, handle from ${live}.users` });
  expect(new Set(rows.map(({ handle }) => handle)).size, 'every handle has one holder').toBe(rows.length);
  return new Map(rows.map(({ id, handle }) => [id, handle]));
}

/** Holds the next command of a type on the second gateway. The result lets it continue, or drops it as a crash would. */
function hold(type: Command['type']): Promise<{ resume(): void; drop(): void }> {
  const { commands } = site.system.services as NetworkServices;
  const send = commands.send.bind(commands);
  const held = Promise.withResolvers<{ resume(): void; drop(): void }>();
  const spy = vi.spyOn(commands, 'send').mockImplementation(async (userId, command, options) => {
    if (command.type === type) {
      spy.mockRestore();
      await new Promise<void>((resume, fail) => held.resolve({ resume, drop: () => fail(new Error('crashed')) }));
    }
    return send(userId, command, options);
  });
  return held.promise;
}

test.each(['prize', 'first.prize'])('one of 25 renames and sign-ups on two gateways gets the name %s', async (name) => {
  const ids = Array.from({ length: 16 }, (_, at) => `${name.length}_racer${at}`);
  for (const id of ids) await createCustomer(gateway(0), id);
  const outcomes = await Promise.all([
    ...ids.map((id, at) => renameAsProduct(gateway(at), id, name)),
    ...Array.from({ length: 6 }, async (_, at) => {
      const { user, userErrors } = await ensureUser(gateway(at), `${name} ${at}`, { handle: name });
      return user ? `@${user.handle}` : userErrors[0].code;
    }),
    ...Array.from({ length: 3 }, async (_, at) => (await trySignUp(gateway(at), name)).code ?? `@${name}`),
  ]);
  expect(outcomes.filter((outcome) => outcome !== 'handle-taken')).toEqual([`@${name}`]);
  expect((await currentHandles()).get((await lookUp(gateway(0), name))!)).toBe(name);
});

test('an interrupted rename leads to nobody, and the same command completes it', async () => {
  const [ann] = await signUp(gateway(0), 'ann');
  const [holding, first] = [hold('ChangeHandle'), rename(gateway(1), ann.token, 'anna', { commandId: 'once' })];
  (await holding).drop();
  expect(await first).toBe('INTERNAL');
  expect(await lookUp(gateway(0), 'anna')).toBeUndefined();
  expect(await rename(gateway(0), ann.token, 'anna', { commandId: 'once' })).toBe('@anna');
});

test.each([
  [
    'a rename',
    async (name: string) => expect(await rename(gateway(0), (await signUp(gateway(0), `${name}_x`))[0].token, name)).toBe(`@${name}`),
  ],
  ['a sign-up', async (name: string) => expect((await trySignUp(gateway(0), name)).code).toBeUndefined()],
])('a late second step fails after %s has replaced its claim', async (kind, take) => {
  const name = `late${kind.length}`;
  const [slow] = await signUp(gateway(0), `slow${kind.length}`);
  const [holding, late] = [hold('ChangeHandle'), rename(gateway(1), slow.token, name)];
  const held = await holding;
  await site.system.caughtUp();
  await take(name);
  held.resume();
  expect(await late).toBe('handle-taken');
  await currentHandles();
});

test('a late sign-up fails after a rename has replaced its claim', async () => {
  const [bob] = await signUp(gateway(0), 'bob');
  const [holding, late] = [hold('RegisterUser'), trySignUp(gateway(1), 'bob.b')];
  const held = await holding;
  expect(await rename(gateway(0), bob.token, 'bob.b')).toBe('@bob.b');
  held.resume();
  expect(await late).toEqual({ code: 'handle-taken' });
  await currentHandles();
});

test('an interrupted takeover leaves the name reserved for its former holder, and displaces them if it goes on', async () => {
  const [cyd, eve] = await signUp(gateway(0), 'cyd', 'eve');
  const takerId = await createCustomer(gateway(0), 'taker');
  await rename(gateway(0), cyd.token, 'cydney');
  const [holding, taking] = [hold('ChangeHandle'), renameAsProduct(gateway(1), 'taker', 'cyd', { takeOver: true })];
  const held = await holding;
  expect(await rename(gateway(0), eve.token, 'cyd')).toBe('handle-reserved');
  expect(await rename(gateway(0), cyd.token, 'cyd')).toBe('@cyd');
  held.resume();
  expect(await taking).toBe('@cyd');
  // This also checks that the former holder no longer has it.
  expect((await currentHandles()).get(takerId)).toBe('cyd');
});

const rounds = sized(40, { soak: 600 });

test(`names and mentions stay consistent in ${rounds} rounds of concurrent renames, swaps and sign-ups (STARLING_SEED=${seed})`, async () => {
  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
  const names = ['r0', 'r1', 'r2', 'r3', 'r.4', 'r.5', 'r6', 'r7', 'r.8'];
  const customers = new Map<string, string>();
  for (const name of names.slice(0, 4)) customers.set(name, await createCustomer(gateway(0), name));
  await createCustomer(gateway(0), 'writer');
  const posts: { id: string; name: string; readerId: string | undefined }[] = [];
  const ask = async (externalId: string, document: string) => (await gqlAs(gateway(posts.length), externalId, document)).data;

  async function act(at: number, externalId: string, name: string, kind: number): Promise<unknown> {
    if (kind < 0.7) return renameAsProduct(gateway(at), externalId, name, { takeOver: kind < 0.3 });
    if (kind < 0.95) return ask(externalId, `mutation { forgetHandle(input: { handle: "${name}" }) { __typename } }`);
    const newId = `new ${posts.length} ${at}`;
    const { user } = await ensureUser(gateway(at), newId, { handle: name });
    return user && customers.set(newId, user.id);
  }

  for (let round = 0; round < rounds; round += 1) {
    const outcomes = await Promise.all([0, 1, 2, 3].map((at) => act(at, pick([...customers.keys()]), pick(names), random.float())));
    expect(outcomes).not.toContain('INTERNAL');
    const handles = await currentHandles();
    for (const id of customers.values()) expect(await lookUp(gateway(round), handles.get(id)!)).toBe(id);

    const name = pick(names);
    const { createPost } = await ask(
      'writer',
      `mutation { createPost(input: { text: "@${name}", visibility: FOLLOWERS }) { post { id } } }`,
    );
    posts.push({ id: createPost.post.id, name, readerId: await lookUp(gateway(round + 1), name) });
    const edited = pick(posts);
    await ask('writer', `mutation { editPost(input: { id: "${edited.id}", text: "@${edited.name} ${round}" }) { position } }`);
  }

  await site.system.caughtUp();
  for (const [externalId, id] of customers) {
    const { posts: seen } = await ask(externalId, `{ posts(ids: ${JSON.stringify(posts.slice(-100).map((post) => post.id))}) { id } }`);
    expect(seen.map(Boolean)).toEqual(posts.slice(-100).map(({ readerId }) => readerId === id));
  }
  expect(new Set(posts.map(({ readerId }) => readerId)).size).toBeGreaterThan(3);
  const replayed = await site.system.runOperation(
    { job: 'replay', arguments: {} },
    { signal: new AbortController().signal, report: () => undefined },
  );
  expect(JSON.stringify(replayed)).not.toContain('"equal":false');
  expect(JSON.stringify(replayed)).toContain('"outcome":"equal"');
});
