import type { EventLog, RecordedCommit, StreamHead } from '../../../events/event-log.ts';
import { toRecordedCommit } from '../../../events/codec.ts';
import type { EventType } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import type { LogDescriptor } from '../../../events/log-descriptor.ts';
import { headAfter } from '../../../events/stream-chain.ts';
import { eventTypes } from '../../../network/events.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { asLog, commitsOf, fillGaps, scan, type Commits } from '../commits.ts';
import type { DamagedLog } from '../damaged-log.ts';
import { findGaps } from '../gaps.ts';
import type { ReadModels } from '../read-models.ts';
import { readRemains } from '../remains.ts';
import { extendRemovals } from './extend-removals.ts';
import { findLostTypes } from './lost-types.ts';
import { readOwners } from './owners.ts';
import { createPlaceholders } from './placeholders.ts';
import { closeAccount, findPrecautions, type LostCommit } from './precautions.ts';
import { recreateEvents, type Addition } from './recreate-events.ts';
import { withStandIns } from './stand-ins.ts';
import { findTraces } from './traces.ts';
import { RecoveredHandles } from '../settle-handles.ts';

// Giving up a commit must not undo a restriction that it held:
//   1. A placeholder takes its number and its versions.
//   2. The statistics tell which types of events are lost.
//   3. Wherever the live tables are stricter than the log now is, events are appended that say so again.
//   4. If a lost event is unknown, or of a type that step 3 does not cover, its account or setting is closed.

export interface Loss {
  readonly commits: readonly (LostCommit & { readonly time: number; readonly legibleTypes: readonly string[] })[];
  /** The events of the witnessed commits, counted by type. */
  readonly types: ReadonlyMap<string, number>;
  readonly recreated: readonly Addition[];
  readonly precautions: readonly Addition[];
  /** Names the owner of any of these streams for the operator. */
  nameOf(stream: StreamName): string;
}

interface Sources {
  readonly commits: Commits;
  readonly damaged: DamagedLog;
  readonly descriptor: LogDescriptor;
  readonly readModels: ReadModels | undefined;
  readonly now: number;
}

export async function giveUp(sources: Sources, operation: OperationContext): Promise<{ commits: Commits; loss: Loss }> {
  const { commits, damaged, descriptor, readModels, now } = sources;
  const gaps = await findGaps(commits, operation);
  const traces = await findTraces(gaps.missing, readModels);
  const placeholders = createPlaceholders(commits, gaps, { ...damaged, traces });
  const evidence = { ...damaged, ...descriptor, commits, traces };
  const filled = fillGaps(commits, commitsOf(placeholders.commits.map((commit) => withStandIns(commit, evidence))));
  const log = asLog(filled, descriptor);

  const applied = readModels?.network.last ?? 0;
  const { counts, covers } = await findLostTypes(commits, readModels, operation);
  const lost = placeholders.commits.map(({ commit, time }) => ({
    commit,
    time,
    stream: placeholders.streams.get(commit),
    isWitnessed: commit <= applied && covers(commit),
    legibleTypes: readRemains(damaged.remainsOf(commit)).types,
  }));
  const found = readModels && gaps.missing[0]! <= applied ? await recreateEvents(log, readModels, operation) : undefined;
  const uncovered = [...counts.keys()].filter((type) => !found?.covered.has(type as EventType));
  const suspects = lost.filter(({ commit, isWitnessed }) => !isWitnessed || !traces.get(commit)?.isHarmless);
  const closing = await findPrecautions(suspects, uncovered, log);
  const current: Addition[] = [];
  for (const addition of found?.additions ?? [])
    // The tables do not know the stream's latest commits, which their values would overwrite.
    if (addition.stream.startsWith('user-') && gaps.endOf(addition.stream).commit > applied)
      closing.push(...(await closeAccount(addition.stream, applied + 1, log)));
    else current.push(addition);
  const lacksRestoration = (counts.get('PostRestored') ?? 0) > current.filter(({ event }) => event.type === 'PostRestored').length;
  const mayHaveRestored = suspects.filter(({ isWitnessed }) => !isWitnessed || lacksRestoration);
  closing.push(...(await extendRemovals(filled, mayHaveRestored, current, operation)));

  closing.push(...(await settleHandles(filled, current, descriptor, operation)));

  const owners = await readOwners([...placeholders.streams.values(), ...[...current, ...closing].map(({ stream }) => stream)], log);
  const isNeeded = createFilter([...owners].filter(([, { isDeleted }]) => isDeleted).map(([stream]) => stream));
  const [recreated, precautions] = [current.filter(isNeeded), closing.filter(isNeeded)];
  return {
    commits: fillGaps(filled, commitsOf(await toCommits([...recreated, ...precautions], log, filled.last, now))),
    loss: { commits: lost, types: counts, recreated, precautions, nameOf: (stream) => owners.get(stream)!.name },
  };
}

/** A lost rename leaves its account with a handle that another may have taken since. */
async function settleHandles(
  commits: Commits,
  recreated: readonly Addition[],
  { namespace }: LogDescriptor,
  operation: OperationContext,
): Promise<readonly Addition[]> {
  const handles = new RecoveredHandles();
  await scan(commits.last, 'checking handles', operation, (number) => {
    const { stream, events } = commits.at(number)!;
    for (const event of events) handles.apply(stream, event);
  });
  for (const { stream, event } of recreated) handles.apply(stream, event);
  return handles.settle(namespace, 'last').events;
}

/** Drops repetitions, and whatever would follow the deletion of its account, except a claim to its key. */
export function createFilter(deletedStreams: readonly StreamName[]): (addition: Addition) => boolean {
  const [deleted, seen] = [new Set(deletedStreams), new Set<string>()];
  return ({ stream, event }) => {
    const key = JSON.stringify([stream, event.type === 'PostDeleted' ? event.postId : event]);
    if ((deleted.has(stream) && event.type !== 'HandleClaimed') || seen.has(key)) return false;
    seen.add(key);
    if (event.type === 'AccountDeleted') deleted.add(stream);
    return true;
  };
}

async function toCommits(additions: readonly Addition[], log: EventLog, last: number, time: number): Promise<RecordedCommit[]> {
  const heads = new Map<StreamName, StreamHead>();
  const commits: RecordedCommit[] = [];
  for (const { stream, event } of additions) {
    const head = heads.get(stream) ?? (await log.head(stream));
    commits.push(
      toRecordedCommit(last + commits.length + 1, stream, head === 'no-stream' ? undefined : head, { time, events: [event] }, eventTypes),
    );
    heads.set(stream, headAfter(log.id, commits.at(-1)!));
  }
  return commits;
}
