import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { relatedHandles } from '../../support/federation/reads.ts';
import { startScriptedPeer, type Json, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { outbox, zipped } from '../../support/archives.ts';
import { importClient } from '../../support/import-client.ts';

let system: FederatedSystem;
let peer: ScriptedPeer;

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin], { rates: 'follows=3' });
});

afterAll(async () => {
  await system.stop();
  peer.stop();
});

async function start(user: UserClient, kind: string, addresses: readonly string[], options = {}): Promise<string | undefined> {
  const mutation = 'mutation ($input: ImportAccountListInput!) { it: importAccountList(input: $input) { userErrors { code } } }';
  const accounts = addresses.map((address) => ({ address, ...options }));
  return (await user.ask(mutation, { input: { kind, accounts } })).it.userErrors[0]?.code;
}

const progressOf = async (user: UserClient): Promise<Json> =>
  (await user.ask('{ it: accountListImport { pendingCount importedCount resumesAt failures { address reason } } }')).it;
const clear = (user: UserClient) => user.ask('mutation { clearAccountListImport { userErrors { code } } }');

/** Skips the waits between the import's tasks. */
function runUntil(user: UserClient, isReached = (progress: Json): unknown => progress['pendingCount'] === 0): Promise<Json> {
  async function advance(): Promise<Json | undefined> {
    const progress = await progressOf(user);
    if (isReached(progress)) return system.caughtUp().then(() => progress);
    await system.services.database.query({
      text: "update starling.federation_tasks set due_at = now() where name = 'import list entry' and attempts = 0",
    });
    system.services.federation.wakeUps.dispatchEvent(new Event('tasks'));
    return undefined;
  }
  return eventually(advance, 'the import has progressed', 45_000, 50);
}

test('a follow list reaches remote and local accounts but no namesake, and reports the others', async () => {
  const [ada, ben] = await signUp(system.origin, 'ada', 'ben', 'bob');
  const [bob, down, missing] = [peer.user('bob'), peer.user('down'), `missing@${peer.host}`];
  peer.documents.set(down.uri, 503);
  const addresses = [bob.handle, `@${bob.handle.toUpperCase()}`, `ben@${system.host}`, 'bob', down.handle, missing];
  expect(await start(ada, 'FOLLOWS', addresses, { hideReposts: true })).toBeUndefined();
  expect(await runUntil(ada)).toMatchObject({
    importedCount: 2,
    failures: [
      { address: 'bob', reason: 'INVALID' },
      { address: down.handle, reason: 'UNREACHABLE' },
      { address: missing, reason: 'NOT_FOUND' },
    ],
  });
  expect(await progressOf(ben)).toBeNull();
  expect(await relatedHandles(ada, 'following')).toEqual(['ben']);
  const { user } = await ada.ask(`{ user(handle: "${bob.handle}") { viewerFollowOptions { hideReposts } } }`);
  expect(user.viewerFollowOptions.hideReposts).toBe(true);

  peer.documents.set(down.uri, down.document);
  await start(ada, 'FOLLOWS', addresses);
  expect(await runUntil(ada)).toMatchObject({ importedCount: 3 });
  await system.settled();
  expect(peer.received.map(({ type, object }) => `${type} ${object}`)).toEqual([`Follow ${bob.uri}`, `Follow ${down.uri}`]);
});

test("an archive's follows and blocks reach the accounts on their own servers, and no namesake", async () => {
  const [mover] = await signUp(system.origin, 'mover', 'friend', 'rival', 'neighbor');
  const [friend, rival] = [peer.user('friend'), peer.user('rival')];
  const archive = await zipped({
    'actor.json': JSON.stringify(peer.user('mover').document),
    'outbox.json': outbox('mover', { content: 'Old post' }),
    'following_accounts.csv': `Account address,Show boosts\n${friend.handle},false\nneighbor@${system.host},true\n`,
    'blocked_accounts.csv': `${rival.handle}\n`,
  });
  const { imported, skipped } = await importClient(system.origin, mover.token).run(archive);
  expect([imported.follows, skipped.accounts]).toEqual([1, undefined]);
  expect(await runUntil(mover)).toMatchObject({ importedCount: 2, failures: [] });
  expect(await relatedHandles(mover, 'following')).toEqual(['neighbor']);
  const relationTo = async (handle: string) =>
    (await mover.ask(`{ user(handle: "${handle}") { viewerBlocks viewerFollowOptions { hideReposts } } }`)).user;
  expect(await Promise.all([friend.handle, rival.handle, 'rival'].map(relationTo))).toMatchObject([
    { viewerFollowOptions: { hideReposts: true } },
    { viewerBlocks: true },
    { viewerBlocks: false },
  ]);

  await mover.act('unblock', `handle: "${rival.handle}"`);
  await importClient(system.origin, mover.token).run(archive);
  await runUntil(mover);
  expect(await relationTo(rival.handle), 'a second import').toMatchObject({ viewerBlocks: false });
});

test('follows wait for the rate limit, while blocks and mutes continue', async () => {
  const [cyd] = await signUp(system.origin, 'cyd');
  await start(
    cyd,
    'FOLLOWS',
    ['a', 'b', 'c', 'd', 'e'].map((name) => peer.user(name).handle),
  );
  expect(await runUntil(cyd, ({ resumesAt }) => resumesAt)).toMatchObject({ importedCount: 3, pendingCount: 2, failures: [] });
  const { handle } = peer.user('troll');
  for (const kind of ['MUTES', 'BLOCKS']) await start(cyd, kind, [handle]);
  await runUntil(cyd, ({ importedCount }) => importedCount === 5);
  expect((await cyd.ask(`{ user(handle: "${handle}") { viewerBlocks viewerMutes } }`)).user).toEqual({
    viewerBlocks: true,
    viewerMutes: true,
  });
  await clear(cyd);
  expect(await progressOf(cyd)).toBeNull();
});

test('an import is bounded, and is refused for an account that is kept local', async () => {
  const [dee] = await signUp(system.origin, 'dee');
  const lines = Array.from({ length: limits.listImportAccountsMax }, (_, index) => String(index));
  while (lines.length > 0) expect(await start(dee, 'MUTES', lines.splice(0, 1_000))).toBeUndefined();
  expect([await start(dee, 'MUTES', ['0']), await start(dee, 'MUTES', ['more'])]).toEqual([undefined, 'too-many-imported-accounts']);
  await clear(dee);
  await dee.act('changePrivacy', 'localOnly: true');
  await system.caughtUp();
  expect(await start(dee, 'FOLLOWS', [peer.user('eve').handle])).toBe('account-local-only');
});
