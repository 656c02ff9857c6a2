import { isDeepStrictEqual } from 'node:util';
import type { EventLog, NonEmpty, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { packEventPosition } from '../../events/position.ts';
import { applyRule, redactedMetadata, redactionOf } from '../../events/redaction.ts';
import { eventTypes } from '../../network/events.ts';
import { erasureStreams } from '../../network/instance/erasure/events.ts';
import type { ErasurePlan, ErasureScope } from '../erase/plan.ts';
import { planErasure } from '../erase/planning/plan-erasure.ts';
import type { OperationContext } from '../runtime/context.ts';
import { scan, type Commits } from './commits.ts';
import type { ReadModels } from './read-models.ts';

interface Repair {
  readonly commits: Commits;
  /** The same commits. */
  readonly log: EventLog;
  /** The commits that the damaged log still has. */
  readonly sound: Commits;
  /** The numbers of those that come from a backup. */
  readonly taken: readonly number[];
  readonly readModels: ReadModels | undefined;
  /** Stands for an erasure whose record is among the commits that were given up. */
  readonly lostErasure: ErasureScope | undefined;
}

/** An erasure whose `deletedBy` is this close to its start had no grace period, and ignored the times of deletions. */
const withoutGraceMs = 1_000;

/** Redacts the commits from a backup as the log's erasures redacted their originals. */
export async function repeatErasures(repair: Repair, operation: OperationContext): Promise<Commits> {
  const { commits, log, sound, taken, lostErasure } = repair;
  if (taken.length === 0) return commits;
  const plans: ErasurePlan[] = lostErasure ? [await planErasure(log, lostErasure, { operation })] : [];
  for (const { isCompleted, ...scope } of await listErasures(log)) {
    const plan = await planErasure(log, scope, { operation });
    if (!isCompleted && !(await wasApplied(plan, sound, operation))) continue;
    plans.push(plan);
    for (const number of taken) plan.redact(commits.at(number)!);
    // An erasure covers the earlier ones, except for content that moderation has claimed since.
    if (plan.holds().length === 0) break;
  }
  if (plans.length === 0) return commits;

  const redact = (commit: RecordedCommit) => plans.reduce((result, plan) => plan.redact(result), commit);
  const isTaken = new Uint8Array(commits.last + 1);
  const unkeyed = new Map<number, RecordedCommit>();
  for (const number of taken) {
    isTaken[number] = 1;
    const redacted = await redactUnkeyed(redact(commits.at(number)!), repair);
    if (redacted) unkeyed.set(number, redacted);
  }
  return {
    last: commits.last,
    at: (number) => (isTaken[number] ? (unkeyed.get(number) ?? redact(commits.at(number)!)) : commits.at(number)),
  };
}

/** Newest first. */
async function listErasures(log: EventLog) {
  const erasures: (ErasureScope & { readonly isCompleted: boolean })[] = [];
  for (const stream of [erasureStreams.ErasureStarted, erasureStreams.ErasureCompleted])
    for await (const batch of log.read(stream))
      for (const { commit, time, events } of batch) {
        const [event] = events;
        if (event.type === 'ErasureStarted') erasures.push({ cutoff: commit, deletedBy: event.deletedBy, now: time, isCompleted: false });
        if (event.type !== 'ErasureCompleted') continue;
        const index = erasures.findIndex(({ cutoff }) => cutoff > event.cutoff && cutoff < commit);
        const [start] = index < 0 ? [] : erasures.splice(index, 1);
        erasures.push({ cutoff: event.cutoff, deletedBy: event.deletedBy, now: start?.now ?? time, isCompleted: true });
      }
  return erasures
    .map((erasure) => (erasure.now - erasure.deletedBy < withoutGraceMs ? { ...erasure, deletedBy: Infinity } : erasure))
    .toSorted((a, b) => b.cutoff - a.cutoff);
}

/** The log does not record whether an interrupted erasure had switched to its copy, but the sound commits show it. */
async function wasApplied(plan: ErasurePlan, sound: Commits, operation: OperationContext): Promise<boolean> {
  let isApplied = true;
  await scan(sound.last, 'checking an interrupted erasure', operation, (number) => {
    const commit = isApplied ? sound.at(number) : undefined;
    if (commit && plan.redact(commit) !== commit) isApplied = false;
  });
  return isApplied;
}

/**
 * Some content is its own key, such as a muted word. Once the event that ended it has been erased, no plan can connect the two. Such
 * content is erased if an erased ending follows it, unless the read models still have it. Returns undefined if nothing changes.
 */
async function redactUnkeyed(commit: RecordedCommit, { log, readModels }: Repair): Promise<RecordedCommit | undefined> {
  async function isFollowedBy(ending: unknown): Promise<boolean> {
    for await (const batch of log.read(commit.stream, commit.firstVersion))
      if (batch.some(({ events }) => events.some((event) => isDeepStrictEqual(event, ending)))) return true;
    return false;
  }

  let events: readonly DomainEvent[] = commit.events;
  for (const [index, event] of commit.events.entries())
    for (const rule of redactionOf(event, eventTypes)?.rules ?? []) {
      if (!('repair' in rule) || typeof rule.repair !== 'function') continue;
      const erased = applyRule(rule, event);
      if (erased === event || [rule.until(erased)].flat().length > 0 || !(await isFollowedBy(rule.repair(erased)))) continue;
      if (!(await readModels?.hasRowOf(event.type, packEventPosition(commit.commit, index)))) events = events.with(index, erased);
    }
  return events === commit.events ? undefined : { ...commit, metadata: redactedMetadata(commit), events: events as NonEmpty<DomainEvent> };
}
