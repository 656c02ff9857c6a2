import { afterAll, beforeAll, expect, test } from 'vitest';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createChoices, markersIn } from '../../../integration/redaction/choices.ts';
import { differingRows, projectRows, replayRows } from '../../../integration/redaction/derived-state.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { readAll } from '../../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { exportOf, groupClient, handlesOf, hold, sendTo } from './client.ts';
import { GroupModel, type Commit } from './model.ts';

const postgres = usePostgres();
let system: WholeSystem;
let run = 0;
beforeAll(async () => void (system = await startWholeSystem()));
afterAll(() => system?.stop());

const steps = 120;

test.each(seedsToRun(1))('everyone sees what the model says, with overlapping requests and stale tabs (seed %i)', async (seed) => {
  const { pick, oneIn, below, marker } = createChoices(seed);
  run += 1;
  const everyone = await signUp(system.urls[0], ...Array.from({ length: 10 }, (_, at) => `user${run}_${at}`));
  const founders = everyone.slice(0, 6);
  const model = new GroupModel(founders);
  const active = () => everyone.filter((user) => !model.deleted.has(user));
  const subscriptions = everyone.map((user) => user.listen('messageChanges { message { text } conversation { lastMessage { text } } }'));
  const first = marker();
  const group = groupClient(await sendTo(founders[0]!, founders.slice(1), first));
  model.send(founders[0]!, first, founders)();
  const tabs = new Map<UserClient, readonly UserClient[]>();
  const pending: (() => Promise<void>)[] = [];

  async function begin(commit: Commit, request: () => Promise<string | undefined>): Promise<void> {
    const release = await hold(system, request);
    pending.push(async () => expect(await release()).toBe(commit()));
  }

  function send(user: UserClient): Promise<void> {
    if (!tabs.has(user) || !oneIn(3)) tabs.set(user, model.members);
    const [text, shown] = [marker(), tabs.get(user)!];
    return begin(model.send(user, text, shown), () => group.send(user, text, shown));
  }

  function add(user: UserClient): Promise<void> {
    const added = pick(active().filter((other) => !model.members.includes(other) || oneIn(10)))!;
    return begin(model.add(user, added), () => group.add(user, [added]));
  }

  function rename(user: UserClient): Promise<void> {
    const name = `Name ${below(1_000)}`;
    return begin(model.rename(user, name), () => group.rename(user, name));
  }

  const leave = (user: UserClient) => (model.members.length > 4 ? begin(model.leave(user), () => group.leave(user)) : add(user));

  async function allowRejoin(): Promise<void> {
    const user = pick(active().filter((each) => model.former.has(each) && !model.willing.has(each)));
    if (user === undefined) return;
    await group.run(user, 'allowGroupRejoin');
    model.willing.add(user);
  }

  async function toggleBlock(user: UserClient): Promise<void> {
    const pair = model.block ?? ([user, pick(active().filter((other) => other !== user))!] as const);
    await pair[0].act(model.block ? 'unblock' : 'block', `handle: "${pair[1].handle}"`);
    model.block = model.block ? undefined : pair;
  }

  for (let step = 1; step <= steps; step += 1) {
    const user = (oneIn(8) ? undefined : pick(model.members)) ?? pick(active())!;
    await pick([send, send, send, send, add, add, add, rename, leave, allowRejoin, toggleBlock])!(user);
    const deletes = step === 80;
    const drains = deletes || step === steps;
    while (pending.length > (drains ? 0 : below(5))) await pending.splice(below(pending.length), 1)[0]!();
    if (deletes) {
      if (model.block) await toggleBlock(user);
      const deleted = model.name?.author ?? user;
      await deleted.act('deleteAccount', 'password: "correct horse battery"');
      model.deleteAccount(deleted);
    }
    await system.caughtUp();
    for (const viewer of drains ? active() : [pick(active())!]) await compare(model, group.id, viewer);
  }

  for (const user of active()) {
    const expected = markersIn(model.viewOf(user)?.labels ?? []);
    expect(markersIn(await appAt(system.urls[0], user.token).all('timelines/direct'))).toEqual(expected);
    if (expected.length > 0) expect(markersIn((await exportOf(system, user))('messages.ndjson'))).toEqual(expected);
    const received = model.lines.flatMap(({ label, readers }) => (readers.includes(user) ? label : []));
    expect(received).toEqual(expect.arrayContaining(markersIn(subscriptions[everyone.indexOf(user)]!.entries)));
  }
});

test('those histories give the same rows under any batching, and after erasure', async () => {
  const { log } = system.node;
  const [commits, scratch] = [await readAll(log), await postgres.createDatabase()];
  const erased = await readAll(await redactDeleted(log, { signal: new AbortController().signal, report: () => undefined }, Infinity));
  const loaded = await replayRows(scratch, erased);
  for (const batchSize of [1, 25]) expect(differingRows(loaded, await projectRows(scratch, commits, batchSize))).toEqual([]);
});

async function compare(model: GroupModel, id: string, viewer: UserClient): Promise<void> {
  const { conversation: found } = await viewer.ask(`{ conversation(id: "${id}") {
    unread deletedAccountMessages others { handle } group { name } messages(first: 100) { edges { node { text change { kind } } } } } }`);
  const expected = model.viewOf(viewer);
  if (expected === undefined) return expect(found).toBeNull();
  expect({
    others: handlesOf(found.others),
    name: found.group.name,
    labels: found.messages.edges.map(({ node }: { node: { text: string; change?: { kind: string } } }) => node.change?.kind ?? node.text),
    unread: found.unread,
    placeholders: found.deletedAccountMessages.length,
  }).toEqual({ ...expected, others: handlesOf(expected.others) });
}
