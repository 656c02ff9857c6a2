import { createHash } from 'node:crypto';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../events/event-types.ts';
import { streamOwner, rewindsStream, type StreamName } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { isRedacted } from '../../events/redaction.ts';
import { generationOf } from '../../events/codec.ts';
import { eventsAffecting, eventTypes } from '../../network/events.ts';
import { imagesInEvent } from '../../network/instance/media/images-in-event.ts';
import { isErasedImage } from '../../network/model/values/image.ts';
import type { Handle } from '../../platform/handle.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { ErasedContent, type Repair } from './erased-content.ts';
import { trackImports, type ImportRun } from './imports.ts';
import { LostAccounts, reserveHandle, type LostAccount } from './lost-accounts.ts';
import { exceeds, type Bounds } from './point.ts';
import { CarryOvers, type Decided } from './carry-over.ts';
import { objectsTo, type Objection } from './objection.ts';
import { isChannelId } from '../../network/model/values/channel.ts';
import { isMigrated } from '../../network/integration/migration/command-ids.ts';
import { EndedAccess } from '../../network/integration/migration/recovery.ts';
import { handleSetBy } from '../../network/identity/handles/from-log.ts';
import { RecoveredHandles, type SettledHandles } from '../log-repair/settle-handles.ts';

/** Describes a log on both sides of the recovery point. */
export interface Survey extends Decided {
  readonly lastKept: RecordedCommit;
  /** The number of the last commit that was kept or omitted. */
  readonly lastRead: number;
  /** State rows that were created after this time are omitted. */
  readonly time: number;
  /**
   * The accounts that exist at the point, with their handles in the recovered log. A channel has no handle, so it gets a word that can
   * replace an erased name.
   */
  readonly accounts: ReadonlyMap<StreamName, Handle>;
  /** The accounts that were registered after the point. One of them may have become a moderator. */
  readonly laterHandles: ReadonlyMap<StreamName, Handle>;
  /** The names of the channels at the point. */
  readonly channelNames: ReadonlyMap<StreamName, string>;
  readonly images: ReadonlySet<string>;
  readonly repairs: ReadonlyMap<StreamName, readonly Repair[]>;
  readonly endedAccess: EndedAccess;
  /** The omitted accounts whose handles must stay taken. */
  readonly reserved: readonly (LostAccount & { readonly handle: Handle })[];
  readonly settledHandles: SettledHandles;
  /** Changes if an erasure changes any of the kept commits. */
  readonly redactionDigest: string;
  readonly omitted: Readonly<Omitted>;
  readonly imports: readonly ImportRun[];
}

interface Omitted {
  first: RecordedCommit | undefined;
  commits: number;
  /** Commits that are omitted although their time is within the bounds. */
  backdated: number;
  /** The accounts whose sessions were revoked after the point. */
  readonly loggedOut: Set<StreamName>;
  /** The trackers that were started or stopped after the point. */
  readonly trackers: Set<string>;
  /** True if an upgrade moved settings from the state tables into these commits. */
  hasLegacyRows: boolean;
  hasMigration: boolean;
}

/** The generation of the events that replace the settings of 0.2.0. */
const legacySettingsGeneration = 5;

/** Their rows are recorded without a command id by which to recognize them. */
const legacySettings = new Set<EventType>(['EmailAddressSet', 'InvitationCreated']);

/** @throws {OperationFailed} if no commit is within the bounds. */
export async function surveyLog(
  log: EventLog,
  bounds: Bounds,
  { signal, report }: OperationContext,
  objection: Objection = new Set(),
): Promise<Survey> {
  const accounts = new Map<StreamName, Handle>();
  const laterHandles = new Map<StreamName, Handle>();
  const channelNames = new Map<StreamName, string>();
  const images = new Set<string>();
  const imports: ImportRun[] = [];
  const erased = new ErasedContent();
  const carryOvers = new CarryOvers(accounts);
  const endedAccess = new EndedAccess();
  const lostAccounts = new LostAccounts();
  const handles = new RecoveredHandles();
  const omitted: Omitted = {
    first: undefined,
    commits: 0,
    backdated: 0,
    loggedOut: new Set(),
    trackers: new Set(),
    hasLegacyRows: false,
    hasMigration: false,
  };
  const digest = createRedactionDigest();
  let isUpgraded = false;
  let lastKept: RecordedCommit | undefined;

  function addImages(event: DomainEvent): void {
    for (const image of imagesInEvent(event)) if (!isErasedImage(image)) images.add(image.id);
  }

  function keep(commit: RecordedCommit): void {
    lastKept = commit;
    erased.keep(commit);
    carryOvers.keep(commit);
    endedAccess.add(commit, false);
    lostAccounts.keep(commit);
    digest.add(commit);
    for (const event of commit.events) {
      isUpgraded ||=
        generationOf(event, eventTypes) >= legacySettingsGeneration && event.type !== 'EventErased' && commit.stream !== rewindsStream;
      if (event.type === 'UserRegistered') accounts.set(commit.stream, event.handle);
      if (event.type === 'ChannelCreated') accounts.set(commit.stream, 'channel' as Handle);
      if (event.type === 'ProfileChanged' && event.name !== undefined && isChannelId(streamOwner(commit.stream)!))
        channelNames.set(commit.stream, event.name);
      if (event.type === 'AccountDeleted') accounts.delete(commit.stream);
      handles.apply(commit.stream, event);
      addImages(event);
    }
  }

  function omit(commit: RecordedCommit): void {
    omitted.first ??= commit;
    omitted.commits += 1;
    if (!exceeds(commit, bounds)) omitted.backdated += 1;
    if (commit.metadata?.commandId.startsWith('Migrate') || (!isUpgraded && legacySettings.has(commit.events[0].type)))
      omitted.hasLegacyRows = true;
    carryOvers.omit(commit);
    endedAccess.add(commit, !objectsTo(objection, commit));
    lostAccounts.omit(commit);
    for (const event of commit.events) {
      const handle = handleSetBy(event);
      if (handle && !accounts.has(commit.stream)) laterHandles.set(commit.stream, handle);
    }
    omitted.hasMigration ||= isMigrated(commit);
    if (streamOwner(commit.stream) !== undefined && !accounts.has(commit.stream)) return;
    erased.omit(commit);
    for (const event of commit.events) {
      const { type } = event;
      if ('trackerId' in event) omitted.trackers.add(event.trackerId);
      if (eventsAffecting.sessions.has(type) && type !== 'SessionEnded') omitted.loggedOut.add(commit.stream);
    }
  }

  async function readToEnd(after: Position | 'start'): Promise<Position | 'start'> {
    const end = (await confirmedEnd(log))?.position;
    const total = end?.commit ?? 0;
    for await (const batch of readCommits(log, after, total, signal)) {
      for (const commit of batch) {
        trackImports(imports, commit);
        if (omitted.first || exceeds(commit, bounds)) omit(commit);
        else keep(commit);
      }
      report({ phase: 'reading the log', done: batch.at(-1)!.commit, total, unit: 'commits' });
    }
    return end ?? after;
  }

  // An erasure that finishes during the first read can result from a deletion that is newer than that read's end.
  const end = await readToEnd(await readToEnd('start'));
  if (end === 'start' || lastKept === undefined) {
    const start = omitted.first ? `begins at ${new Date(omitted.first.time).toISOString()}: choose a later point` : 'is empty';
    throw new OperationFailed('NOTHING_TO_RECOVER', `there is nothing to recover, because the event log ${start}`);
  }
  const time = Math.min(bounds.time, omitted.first?.time ?? Infinity);
  const decided = await carryOvers.decide(log, objection, signal);
  for (const { stream, events } of decided.carriedOver) {
    erased.append(stream, events);
    events.forEach(addImages);
  }
  const [repairs, reserved] = [erased.repairs(), lostAccounts.knownElsewhere()];
  // This is the order in which `writeLog` appends them.
  for (const account of reserved) for (const event of reserveHandle(account).flat()) handles.apply(account.stream, event);
  for (const { stream, events } of decided.carriedOver) for (const event of events) handles.apply(stream, event);
  for (const [stream, all] of repairs) for (const repair of all) if (repair !== 'password') handles.apply(stream, repair);
  const settledHandles = handles.settle(log.namespace, 'first');
  for (const [stream, key] of accounts) accounts.set(stream, handles.handleOf(stream) ?? key);
  return {
    lastKept,
    lastRead: end.commit,
    time,
    accounts,
    laterHandles,
    channelNames,
    images,
    repairs,
    ...decided,
    endedAccess,
    reserved: reserved.map((account) => ({ ...account, handle: handles.handleOf(account.stream)! })),
    settledHandles,
    redactionDigest: digest.result(),
    omitted,
    imports,
  };
}

/** Two reads of the same commits have the same digest unless an erasure changed them in between. */
export function createRedactionDigest(): { add(commit: RecordedCommit): void; result(): string } {
  const hash = createHash('sha256');
  return {
    add(commit) {
      if (isRedacted(commit)) hash.update(JSON.stringify([commit.commit, commit.events]));
    },
    result: () => hash.digest('hex'),
  };
}
