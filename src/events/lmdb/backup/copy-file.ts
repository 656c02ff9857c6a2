import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { PauseIfDue } from '../../../platform/throttle.ts';
import { commitsPerReadMax } from '../../batches.ts';
import type { LogCorrupt, StreamHead } from '../../event-log.ts';
import type { EventTypes } from '../../event-types.ts';
import type { StreamName } from '../../ids.ts';
import { damaged, unlessDamaged } from '../damage.ts';
import { lockFileOf } from '../environment.ts';
import { decodeEnd, decodeHead, decodeLink, decodeStored, logFileName } from '../format.ts';
import { indexCheckpointAfter } from '../index-checkpoint.ts';
import { NumberSet } from '../number-set.ts';
import { readSoundBytes } from '../read-stored.ts';
import type { CommitStore } from '../store.ts';
import { openCopySource, type CopySource } from './source.ts';
import { createCopyTarget, type CopyTarget } from './target.ts';

// A copy is made commit by commit, and gets a new index. It therefore inherits no damage, except for the commits that cannot be salvaged.
// These keep their numbers and whatever is left of their bytes, so that the copy reports them too.

export interface CopyOptions {
  /** The directory of the original. */
  readonly directory: string;
  readonly eventTypes: EventTypes;
  readonly signal?: AbortSignal | undefined;
  readonly pauseIfDue?: PauseIfDue | undefined;
}

/** Describes the first damage of each kind in the original. */
export interface LogFindings {
  log?: string;
  index?: string;
  /** Set if a lost commit may be the last one of an unknown stream. The copy then accepts no appends until it is repaired. */
  hasUnknownHead?: true;
}

export const lostCommit = Buffer.alloc(1);

/** Writes a synced copy that only its owner can read, with every commit that was acknowledged before this call. `to` must not exist. */
export async function copyLogFile(to: string, options: CopyOptions): Promise<LogFindings> {
  const target = await createCopyTarget(to);
  return inspect(options, target).finally(target.close);
}

/** Rebuilds the index if it is damaged, as it can be in a backup of 0.5.0 or earlier. Nobody may have the log open. */
export async function ensureSoundIndex(options: CopyOptions): Promise<void> {
  if ((await inspect(options, undefined)).index === undefined) return;
  const path = join(options.directory, logFileName);
  await copyLogFile(`${path}.new`, options);
  await rm(lockFileOf(path), { force: true });
  await rename(`${path}.new`, path);
}

async function inspect(options: CopyOptions, target: CopyTarget | undefined): Promise<LogFindings> {
  const findings: LogFindings = {};
  const onDamage = ({ kind, message }: LogCorrupt) => void (findings[kind === 'index' ? 'index' : 'log'] ??= message);
  const source = await openCopySource(options, onDamage);
  let reads = 0;
  async function read(commit: number): Promise<Uint8Array | undefined> {
    if ((reads += 1) % commitsPerReadMax === 0) await (options.pauseIfDue?.() ?? nextTurn());
    options.signal?.throwIfAborted();
    return unlessDamaged(() => source.store && readSoundBytes(source.store, commit), onDamage) ?? (await source.salvage()).commit(commit);
  }
  try {
    const copy = { source, target, read, onDamage, lost: new NumberSet(), superseded: new NumberSet() };
    const checkpoint = await copyCommits(copy, options.eventTypes);
    await rebuildIndex(copy);
    let indexed = findings.index === undefined ? Math.min(source.checkpoint.indexed, source.last) : 0;
    while (indexed < source.last && (!copy.lost.has(indexed + 1) || copy.superseded.has(indexed + 1))) indexed += 1;
    await target?.finish(source.descriptor, { ...checkpoint, indexed });
    return { ...findings, ...(indexed < source.last && { hasUnknownHead: true }) };
  } finally {
    await source.close();
  }
}

interface Copy {
  readonly source: CopySource;
  readonly target: CopyTarget | undefined;
  readonly lost: NumberSet;
  /** The commits that are known to have a successor in their stream. */
  readonly superseded: NumberSet;
  read(commit: number): Promise<Uint8Array | undefined>;
  onDamage(error: LogCorrupt): void;
}

async function copyCommits({ source, target, read, lost, superseded }: Copy, eventTypes: EventTypes) {
  let { checkpoint } = source;
  for (let commit = 1; commit <= source.last; commit += 1) {
    const stored = await read(commit);
    if (stored) superseded.add(decodeLink(commit, stored).predecessor);
    else lost.add(commit);
    const recorded = stored && commit > source.checkpointed && unlessDamaged(() => decodeStored(commit, stored, eventTypes));
    if (recorded) checkpoint = indexCheckpointAfter(checkpoint, [recorded], eventTypes);
    const writing = target?.putCommit(commit, stored ?? (await source.salvage()).remains(commit) ?? lostCommit);
    if (writing) await writing;
  }
  return checkpoint;
}

/** Goes through the commits in order, so that a stream with a gap ends up with its latest head. */
async function rebuildIndex({ source, target, read, onDamage, lost, superseded }: Copy): Promise<void> {
  const { store, descriptor, checkpoint } = source;
  let lostHeads: Map<number, readonly [StreamName, StreamHead]> | undefined;
  for (let commit = 1; commit <= source.last; commit += 1) {
    if (superseded.has(commit)) continue;
    const stored = lost.has(commit) ? undefined : await read(commit);
    if (stored === undefined) lost.add(commit);
    const end = stored ? decodeEnd(descriptor.id, commit, stored) : (lostHeads ??= await findLostHeads(source, lost, onDamage)).get(commit);
    if (end === undefined) continue;
    if (store && commit <= checkpoint.indexed) unlessDamaged(() => assertIndexed(store, end[0], commit), onDamage);
    await target?.putHead(...end);
  }
}

/** Only the original's index knows which streams end with a lost commit. */
async function findLostHeads(source: CopySource, lost: NumberSet, onDamage: Copy['onDamage']) {
  const heads = new Map<number, readonly [StreamName, StreamHead]>();
  for (const { stream, commit, version, index } of (await source.salvage()).heads(onDamage))
    if (lost.has(commit)) heads.set(commit, [stream, { version, position: { logId: source.descriptor.id, commit, index } }]);
  return heads;
}

/** The lookup itself compares the entry with its commit, which may be a later one. */
function assertIndexed(store: CommitStore, stream: StreamName, commit: number): void {
  const head = store.head(stream);
  if (head === undefined || decodeHead(store.id, head).position.commit < commit)
    throw damaged(store.path, `the index of streams lacks commit ${commit}`, { kind: 'index' });
}
