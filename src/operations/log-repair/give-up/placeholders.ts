import { limits } from '../../../config/limits.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { rewindsStream, streamOwner, type StreamName } from '../../../events/ids.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import type { Commits } from '../commits.ts';
import type { DamagedLog } from '../damaged-log.ts';
import { endAfter, type Gaps, type StreamEnd } from '../gaps.ts';
import { readRemains } from '../remains.ts';

/** Every reader already skips an erased event, so a lost one needs no type of its own. */
export const lostEvent = { type: 'EventErased', erasedType: 'EventLost' } as const;

export const isLostEvent = (event: DomainEvent): boolean => event.type === lostEvent.type && event.erasedType === lostEvent.erasedType;

/** For an account whose handle is lost. Its id must stay taken, or whoever registers the handle would inherit its data. */
export const standInHandle = (stream: StreamName): AccountKey => `lost_${stream.slice(-10)}` as AccountKey;

export const isStandInHandle = (handle: string, stream: StreamName): boolean => handle === standInHandle(stream);

export interface Placeholders {
  /** One for each missing commit, in order. */
  readonly commits: readonly RecordedCommit[];
  /** The stream of each missing commit, if it is known. */
  readonly streams: ReadonlyMap<number, StreamName>;
}

interface Evidence extends Pick<DamagedLog, 'remainsOf' | 'heads'> {
  /** What the read models know, by commit number. */
  readonly traces?: ReadonlyMap<number, { readonly stream: StreamName }>;
}

/** Fills the gaps so that every sound commit keeps its number, its versions and its predecessor. */
export function createPlaceholders(commits: Commits, gaps: Gaps, evidence: Evidence): Placeholders {
  const streams = findStreams(gaps, evidence);
  const placed = new Map<number, RecordedCommit>();
  const times = new Map<number, number>();
  for (const number of gaps.missing) times.set(number, times.get(number - 1) ?? commits.at(number - 1)?.time ?? firstTime(commits));

  function place(commit: number, stream: StreamName, before: StreamEnd, count: number, timeMax = Infinity): StreamEnd {
    const time = Math.min(Math.max(times.get(commit)!, before.time), timeMax);
    const events = [lostEvent, ...Array.from({ length: count - 1 }, () => lostEvent)] as const;
    placed.set(commit, { commit, stream, firstVersion: before.length, predecessor: before.commit || null, time, events });
    return endAfter(placed.get(commit)!);
  }

  const byStream = new Map<StreamName, number[]>();
  for (const number of gaps.missing) {
    const stream = streams.get(number);
    if (stream && !byStream.get(stream)?.push(number)) byStream.set(stream, [number]);
  }

  for (const [last, { next, before }] of [...gaps.links].toSorted(([a], [b]) => a - b)) {
    const isBetween = (number: number) => number > before.commit && number <= last;
    const count = next.firstVersion - before.length;
    const numbers = (byStream.get(next.stream) ?? []).filter(isBetween).slice(-count);
    const lacking = Math.ceil(count / limits.eventsPerCommitMax) - numbers.length;
    if (lacking > 0)
      numbers.push(...gaps.missing.filter((each) => isBetween(each) && !streams.has(each) && !placed.has(each)).slice(0, lacking));
    let end = before;
    for (const [index, number] of numbers.toSorted((a, b) => a - b).entries())
      end = place(number, next.stream, end, Math.ceil((next.firstVersion - end.length) / (numbers.length - index)), next.time);
  }

  for (const [stream, numbers] of byStream) {
    // A setting is read from the last commit of its stream, so that must not be a placeholder.
    if (streamOwner(stream) === undefined && stream !== rewindsStream) continue;
    let end = gaps.endOf(stream);
    // The first commit of a private channel must have room for its lock.
    for (const number of numbers) if (number > end.commit) end = place(number, stream, end, end.length === 0 ? 2 : 1);
  }

  for (const number of gaps.missing) {
    const stream = `lost-${number}` as StreamName;
    if (!placed.has(number)) place(number, stream, gaps.endOf(stream), 1);
  }
  return { commits: gaps.missing.map((number) => placed.get(number)!), streams };
}

function findStreams({ missing, links, endOf }: Gaps, { remainsOf, heads, traces }: Evidence): Map<number, StreamName> {
  const indexed = new Map<number, StreamName>();
  for (const { stream, commit } of heads()) if (commit > endOf(stream).commit) indexed.set(commit, stream);
  const streams = new Map<number, StreamName>();
  for (const number of missing) {
    const named = readRemains(remainsOf(number)).envelope;
    // Damage to the name would not yield that of another stream.
    const plausible = named && (named.firstVersion === 0 || endOf(named.stream).length > 0) ? named.stream : undefined;
    const stream = links.get(number)?.next.stream ?? traces?.get(number)?.stream ?? indexed.get(number) ?? plausible;
    if (stream) streams.set(number, stream);
  }
  return streams;
}

function firstTime(commits: Commits): number {
  for (let number = 1; number <= commits.last; number += 1) {
    const commit = commits.at(number);
    if (commit) return commit.time;
  }
  return 0;
}
