import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { EventLog } from '../../../src/events/event-log.ts';
import { Operators } from '../../../src/gateway/operators.ts';
import {
  describeRefusedOperators,
  describeRefusedSuggestions,
  screenOperators,
} from '../../../src/network/identity/external-users/operators.ts';
import { readUserId } from '../../../src/network/model/lookups.ts';
import { readLoggedAccount, readLoggedHolder } from '../../../src/network/identity/handles/from-log.ts';
import { asLog, commitsOf } from '../../../src/operations/log-repair/commits.ts';
import { findReadModels } from '../../../src/operations/log-repair/read-models.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { AccountKey, Handle } from '../../../src/platform/handle.ts';
import { outbox, postsOn, quiet, runImport, writeFiles, zipped } from '../../support/archives.ts';
import { getEvents, parseLines } from '../../support/event-feed.ts';
import { findMarkers, markerFor } from '../../support/find-markers.ts';
import { createFreshData } from '../../support/fresh-data.ts';
import { importClient } from '../../support/import-client.ts';
import { recoverCopy, runQuietly } from '../../support/recover-copy.ts';
import { serverKey } from '../../support/server-api.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { readAll } from '../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { repair, without } from './log-repair/plans.ts';
import { userIdOf, userStreamOf } from '../../../src/events/ids.ts';
import { openLmdbImport, openLmdbLog } from '../../../src/events/lmdb/log.ts';
import { formatPosition, parsePosition } from '../../../src/events/position.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { Addition } from '../../../src/operations/log-repair/give-up/recreate-events.ts';
import { keepWithdrawals } from '../../../src/operations/recover/keep-withdrawals.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { systemRandom } from '../../../src/platform/random.ts';

async function startSite(settings: Parameters<typeof startWholeSystem>[0] = {}) {
  const data = await createFreshData(join(await tempDir('handles'), 'data'));
  const system = await startWholeSystem({ serverKeys: serverKey, ...settings, data });
  onTestFinished(() => system.stop());
  const cli = (line: string) =>
    runQuietly(...line.split(' '), ...(/^user (create|password)/.test(line) ? ['--generate'] : []), '--data', data);
  async function run(...lines: string[]): Promise<void> {
    for (const line of lines) expect(await cli(line), line).toMatchObject({ code: 0 });
  }
  return { system, data, url: system.urls[0], cli, run, idOf: (handle: string) => readUserId(handle, system.services) };
}

/** The current handle of the account that each name leads to. The log and the read model must agree. */
async function holdersOf(system: WholeSystem, ...names: string[]) {
  const guest = userClient(system.urls[0], '');
  const shown = await Promise.all(names.map(async (name) => (await guest.ask(`{ user(handle: "${name}") { handle } }`)).user?.handle));
  expect(await loggedHoldersOf(system.node.log, names)).toEqual(shown);
  return shown;
}

const loggedHoldersOf = (log: EventLog, names: readonly string[]) =>
  Promise.all(names.map(async (name) => (await readLoggedHolder(log, name as Handle))?.handle));

async function expectSound(log: EventLog, database?: WholeSystem['services']['database']): Promise<void> {
  const { faults } = await verifySystem({ log, database }, { sample: { users: 5, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
}

const [forgotten, forgottenFirst] = [markerFor('forgotten'), `${markerFor('first')}.x`];
const names = ['ann', 'bob', 'cat', 'cat.now', forgotten, forgottenFirst, 'dot.ted', 'dan', 'danny', 'gone'];
const holders = ['ann', 'bob', 'cat.now', 'cat.now', undefined, undefined, 'dot.ted', undefined, 'danny', 'gone'];
const withoutLaterAccount = holders.map((handle) => (handle === 'dot.ted' ? undefined : handle));

/** Renames, a swap, dotted sign-ups, forgotten names of each kind, and the handle of a deleted account. */
async function renameEveryWay({ run, cli }: Awaited<ReturnType<typeof startSite>>): Promise<void> {
  const { displaced } = JSON.parse((await cli('user rename ann bob --take-over --json')).output);
  await run(
    `user rename ${displaced.handle} ann --take-over`,
    `user rename cat ${forgotten}`,
    `user rename ${forgotten} cat.now`,
    `user forget cat.now ${forgotten}`,
    `user create ${forgottenFirst}`,
    `user rename ${forgottenFirst} dot.ted`,
    `user forget dot.ted ${forgottenFirst}`,
    'user rename dan danny',
    'user forget danny dan',
    'user delete gone',
    'user rename eve gone --take-over',
  );
}

async function startRenamedSite() {
  const site = await startSite();
  await signUp(site.url, 'ann', 'bob', 'cat', 'dan', 'eve', 'gone');
  const [before, idsBefore] = [
    formatPosition((await site.system.node.log.tail())!.position),
    await Promise.all(['ann', 'bob'].map(site.idOf)),
  ];
  await renameEveryWay(site);
  return { ...site, before, idsBefore };
}

test('commands resolve every handle, and refuse a former one where a mistake would hurt', async () => {
  const { system, cli, run, idOf, idsBefore } = await startRenamedSite();
  expect(await holdersOf(system, ...names)).toEqual(holders);
  expect([await idOf('bob'), await idOf('ann')]).toEqual(idsBefore);
  for (const command of ['user delete', 'user suspend', 'user password', 'user link', 'operator add'])
    expect(await cli(`${command} cat`)).toEqual({ code: 1, output: expect.stringContaining('"cat" is a former handle of cat.now') });
  expect((await cli('user exempt cat')).output).toBe('cat.now is exempt from rate limits.');
  expect((await cli('user rename cat cat.now')).output).toBe('cat.now already has this handle.');
  expect((await cli('user rename ann cat')).output).toContain('add --take-over');
  expect((await cli('user rename ann danny')).output).toContain('add --take-over');
  expect((await cli('user forget ann cat')).output).toContain('not a former handle of ann');
  expect((await cli('user suspend dan')).output).toContain('there is no user "dan"');
  for (const handle of ['cat', 'dan', 'dot.ted']) expect((await cli(`user create ${handle}`)).code).toBe(1);
  await run('user suspend gone', 'user restore eve', 'operator add dot.ted', 'user password dot.ted');
  expect((await cli('operator list')).output).toBe('dot.ted');
  expect((await cli('user list --newest --after gone')).output).toMatch(/danny[^]*cat\.now/);
  expect((await cli('commits --user bob')).output).toContain('UserRegistered  handle="ann"');
  expect((await cli('commits --user dan')).code).not.toBe(0);
  await run('user rename cat.now cat', 'user rename cat kit');
  expect(await holdersOf(system, 'cat', 'cat.now')).toEqual(['kit', 'kit']);
});

test('--operators and --suggest follow a rename, and never pass to the next holder', async () => {
  const { system, url, cli, run, idOf } = await startSite({ operators: 'new.boss', suggest: 'ann,bob,new.boss' });
  await signUp(url, 'ann', 'bob', 'cat');
  await run('user create new.boss', 'user rename ann anna', 'user rename bob bobby', 'user rename cat bob --take-over');
  const bossId = (await idOf('new.boss'))!;
  await eventually(() => system.services.operators.named.includes(bossId), 'the new account has the role');

  await run('user forget bob cat');
  expect((await cli('user rename anna new.boss --take-over')).output).toContain('would lose that role');

  const { log } = system.node;
  for (const [listed, expected] of [['ann', 'anna'], ['anna', 'anna'], ['bobby', 'bobby'], ['bob'], ['cat']]) {
    const operators = new Operators([listed as Handle], log.namespace);
    await screenOperators(operators, { log, clock: systemClock }, AbortSignal.abort());
    expect(operators.named).toEqual(expected ? [await idOf(expected)] : []);
  }
  const listed = ['anna', 'bob'] as Handle[];
  expect(await describeRefusedOperators(log, listed)).toEqual([expect.stringMatching(/"bob" no role.*now bobby, bob.*operator add/)]);
  expect(await describeRefusedOperators(log, ['cat'] as Handle[])).toEqual([expect.stringContaining('forgotten handle')]);
  expect(await describeRefusedSuggestions(log, listed)).toEqual([expect.stringContaining('ignores "bob"')]);
  const { suggestions } = await userClient(url, '').ask('{ suggestions { source user { handle } } }');
  expect(suggestions).toEqual(['anna', 'new.boss'].map((handle) => ({ source: 'CHOSEN', user: { handle } })));
});

test('a migrated member renames by themselves on a site that has no server key', async () => {
  const { system, url, idOf } = await startSite({ serverKeys: undefined });
  const [ann] = await signUp(url, 'ann');
  await system.caughtUp();
  const { reply } = await system.node.commands.send((await idOf('ann'))!, { type: 'LinkExternalId', externalId: '42' });
  expect(reply.outcome).toBe('accepted');
  expect(await ann.act('changeHandle', 'handle: "anna"')).toBeUndefined();
});

test('a forgotten handle leaves the event feed at once, and the disk with an erasure', async () => {
  const { system, data, url, cli, run, idOf } = await startRenamedSite();
  const eventsOf = async (handle: string) =>
    (await getEvents(url, { user: (await idOf(handle))! })).map(({ type, data: fields }) => [type, ...Object.values(fields)].join());
  async function expectFeed(): Promise<void> {
    const renamed = (handle: string) => [`user.renamed,${handle},`, `user.updated,${handle}`, 'user.handle_forgotten'];
    expect(await eventsOf('danny')).toEqual(['user.created,,', ...renamed('danny')]);
    expect(await eventsOf('dot.ted')).toEqual(['user.created,,', ...renamed('dot.ted')]);
    expect((await eventsOf('cat')).slice(1)).toEqual(['user.renamed,,cat', 'user.updated,', ...renamed('cat.now')]);
    expect(await eventsOf('first.name')).toEqual(['user.created,first.name,first.name']);
    // The command has no database.
    expect(parseLines(`${(await cli('events')).output}\n`)).toEqual(await getEvents(url));
  }
  await run('user create first.name');
  await expectFeed();
  expect((await cli('events --internal')).output).not.toContain('Claim');

  const markers = [forgotten, markerFor('first')];
  expect(Object.keys(await findMarkers([data], markers))).toHaveLength(2);
  await run('erase --grace 0');
  await system.caughtUp();
  expect(await findMarkers([data], markers)).toEqual({});
  await expectFeed();
  await expectSound(system.node.log, system.services.database);
  await run('replay');
  expect(await holdersOf(system, ...names)).toEqual(holders);
  expect((await cli(`user create ${forgotten}`)).code).toBe(1);
  await run('user rename ann gone --take-over');
});

describe('recover', () => {
  test('keeps renames and forgotten handles, also after an erasure', async () => {
    const { system, before, run } = await startRenamedSite();
    await run('erase --grace 0');
    const { system: copy, output } = await recoverCopy(system, [before]);
    expect(output).toContain('@cat.now: 2 username changes');
    expect(await holdersOf(copy, ...names)).toEqual(withoutLaterAccount);
    await expectSound(copy.node.log, copy.services.database);
  });

  test('reserves every handle of a later account that another server knows', async () => {
    const { system, before, idOf } = await startRenamedSite();
    const { log } = system.node;
    const remote = 'far@away.example' as AccountKey;
    const followeeId = userIdOf(remote, log.namespace);
    const [time, stream] = [Date.now(), userStreamOf((await idOf('dot.ted'))!)];
    await log.append(userStreamOf(followeeId), 'no-stream', {
      time,
      events: [{ type: 'UserRegistered', handle: remote, name: 'Far', passwordHash: '' }],
    });
    await log.append(stream, await log.head(stream), { time, events: [{ type: 'UserFollowed', followeeId }] });
    const { system: copy, output } = await recoverCopy(system, [before]);
    expect(output).toContain('without a password: @dot.ted.');
    expect(await holdersOf(copy, ...names)).toEqual(holders);
    await expectSound(copy.node.log, copy.services.database);
  });

  test('leaves each handle with one account after an objection', async () => {
    const { system, before, idsBefore } = await startRenamedSite();
    // The account that is now bob was ann.
    const { system: copy, output } = await recoverCopy(system, [before, '--undo-restrictions', '@bob,@cat']);
    const [, generated] = /@ann belongs to its earlier holder again, so the account that took it is now @(\w+)/.exec(output)!;
    expect(await holdersOf(copy, 'ann', 'bob', generated!, 'cat', 'cat.now')).toEqual(['ann', generated, generated, 'cat', undefined]);
    expect(await readUserId('ann', copy.services)).toBe(idsBefore[0]);
    await expectSound(copy.node.log, copy.services.database);
  });
});

test('giving up any one commit keeps every handle with its account', { tags: 'costly' }, async () => {
  const { system } = await startRenamedSite();
  await system.caughtUp();
  const { log } = system.node;
  const history = { id: log.id, namespace: log.namespace, commits: await readAll(log) };
  const readModels = await findReadModels(system.services.database);
  const relevant = history.commits.filter(({ events }) => /^Handle|UserRegistered/.test(events[0].type));
  for (const { commit, events } of relevant) {
    const { commits, loss } = await repair(without(history, commit), [], readModels);
    const repaired = asLog(commitsOf(commits), history);
    const what = `commit ${commit}, ${events[0].type}`;
    expect.soft(await loggedHoldersOf(repaired, names), what).toEqual(holders);
    expect.soft(loss!.precautions, what).toEqual([]);
    expect
      .soft(
        commits.filter((each) => each.events[0].type === 'UserRegistered'),
        what,
      )
      .toHaveLength(7);
  }
});

test('giving up a rename without read models leaves the handle to the account that has taken it since', async () => {
  const { system, url, run, idOf } = await startSite();
  await signUp(url, 'ann', 'bob');
  await run('user rename ann anna', 'user rename bob ann --take-over');
  const { log } = system.node;
  const history = { id: log.id, namespace: log.namespace, commits: await readAll(log) };
  const lost = history.commits.find(({ events }) => events[0].type === 'HandleChanged')!;
  const repaired = asLog(commitsOf((await repair(without(history, lost.commit), [])).commits), history);
  expect((await readLoggedHolder(repaired, 'ann' as Handle))!.id).toBe(await idOf('ann'));
  expect((await readLoggedAccount(repaired, (await idOf('anna'))!))!.handle).toMatch(/^user_/);
});

test('accepting the loss of the last commits keeps their renames', async () => {
  const { system, before } = await startRenamedSite();
  await system.caughtUp();
  const { id, namespace } = system.node.log;
  const end = parsePosition(before)!.commit;
  const options = { eventTypes, directory: await tempDir('shortened'), clock: systemClock, random: systemRandom, logger: silentLogger };
  const copy = await openLmdbImport({ ...options, source: { id, namespace, dense: true } });
  await copy.append((await readAll(system.node.log)).slice(0, end));
  await copy.finish();
  await copy.close();
  const log = await openLmdbLog(options);
  onTestFinished(() => log.close());
  async function append(additions: readonly Addition[]): Promise<void> {
    for (const { stream, event } of additions) await log.append(stream, await log.head(stream), { time: Date.now(), events: [event] });
  }
  const { precautions } = await keepWithdrawals({ log, end, readModels: (await findReadModels(system.services.database))!, append }, quiet);
  expect(precautions).toEqual([]);
  expect(await loggedHoldersOf(log, names)).toEqual(withoutLaterAccount);
  await expectSound(log);
});

test('a backup, a restore and a copy of the log keep every handle', async () => {
  const { run } = await startRenamedSite();
  const folder = await tempDir('copies');
  const [file, restored, copied] = [join(folder, 'backup'), join(folder, 'restored'), join(folder, 'copied')];
  await run(`backup ${file}`);
  for (const words of [
    ['restore', file, '--data', restored],
    ['log', 'copy', restored, copied, '--forget'],
  ]) {
    const { code, output } = await runQuietly(...words);
    expect(code, output).toBe(0);
  }
  const system = await startWholeSystem({ data: copied });
  onTestFinished(() => system.stop());
  await system.caughtUp();
  expect(await holdersOf(system, ...names)).toEqual(holders);
});

describe('import', () => {
  const fields = 'text mentionRanges { user { handle } }';
  const mentioning = (...handles: string[]) => ({ mentionRanges: handles.map((handle) => ({ user: { handle } })) });

  test('resolves names to their holders, and registers dotted ones', async () => {
    const { system, url } = await startRenamedSite();
    const guest = userClient(url, '');
    const posts = await writeFiles({ 'posts.csv': `author,text\nnew.user,Hi @ann @cat @dan @dot.ted @new.user\nbob,Mine\n` });
    const follows = await writeFiles({ 'follows.csv': 'follower,followee\nnew.user,ann\nbob,cat\n' });
    await expect(runImport(system, { posts, follows })).rejects.toThrow('existing accounts');
    for (const repeated of [0, 4])
      expect(await runImport(system, { posts, follows, sameUsers: 'ann,bob,cat' })).toMatchObject({ repeated });
    expect(await postsOn(guest, 'new.user', fields)).toMatchObject([mentioning('ann', 'cat.now', 'dot.ted', 'new.user')]);
    expect(await postsOn(guest, 'bob')).toEqual([{ text: 'Mine' }]);
    expect((await guest.ask('{ user(handle: "ann") { followerCount } }')).user.followerCount).toBe(1);
    for (const name of ['dan', forgotten])
      await expect(runImport(system, { follows: await writeFiles({ 'f.csv': `follower,followee\nzed,${name}\n` }) })).rejects.toThrow(
        'is reserved',
      );
    await expectSound(system.node.log, system.services.database);
  });

  test("a member's archive belongs to their account, whatever its handle", async () => {
    const { url, run } = await startSite();
    const [ann, other] = await signUp(url, 'ann', 'dot.ted');
    const archive = await zipped({ 'outbox.json': outbox('old', { content: 'One' }) });
    expect(await importClient(url, ann.token).run(archive)).toMatchObject({ failure: null, imported: { posts: 1 } });
    await run('user rename ann anna', 'user rename dot.ted ann --take-over');
    for (const { token } of [ann, other]) expect(await importClient(url, token).run(archive)).toMatchObject({ state: 'done' });
    for (const handle of ['anna', 'ann']) expect(await postsOn(ann, handle)).toEqual([{ text: 'One' }]);
  });
});
