import { accept, isStorable, reject, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { isRecord } from '../../../platform/json.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { isDefinition, isTrackerId, type TrackerDefinition } from './events.ts';

interface TrackersState {
  /** Includes the stopped trackers. */
  trackers: IdSet | undefined;
  runningTrackers: IdSet | undefined;
}

type LaunchTracker = { readonly type: 'LaunchTracker'; readonly tracker: TrackerDefinition };
type StopTracker = { readonly type: 'StopTracker'; readonly trackerId: string; readonly stoppedAt: number };
type MigrateTracker = {
  readonly type: 'MigrateTracker';
  readonly tracker: TrackerDefinition;
  readonly stoppedAt: number | null;
} & Required<OperatorFlag>;

/** All trackers of a user count toward one limit. */
const conflictKey = () => 'trackers';

const launchTracker: CommandDefinition<LaunchTracker, TrackersState, 'too-many-trackers'> = {
  type: 'LaunchTracker',
  format: 7,
  parse(body) {
    const tracker = parseDefinition(body['tracker']);
    return tracker && { type: 'LaunchTracker', tracker };
  },
  fingerprintFields: ({ tracker: { track, source, endpoint } }) => [track, source, endpoint],
  conflictKey,
  decide({ tracker }, state) {
    if (state.trackers?.has(tracker.trackerId)) return accept();
    if ((state.runningTrackers?.size ?? 0) >= limits.trackersPerUserMax) return reject('too-many-trackers');
    return accept({ type: 'TrackerLaunched', ...tracker });
  },
};

const stopTracker: CommandDefinition<StopTracker, TrackersState, never> = {
  type: 'StopTracker',
  rateLimit: 'unlimited',
  format: 7,
  parse: ({ trackerId, stoppedAt }) =>
    isTrackerId(trackerId) && isTime(stoppedAt) ? { type: 'StopTracker', trackerId, stoppedAt } : undefined,
  fingerprintFields: ({ trackerId }) => [trackerId],
  conflictKey,
  decide: ({ trackerId, stoppedAt }, state) =>
    state.runningTrackers?.has(trackerId) ? accept({ type: 'TrackerStopped', trackerId, stoppedAt }) : accept(),
};

const migrateTracker: CommandDefinition<MigrateTracker, TrackersState, never> = {
  type: 'MigrateTracker',
  rateLimit: 'unlimited',
  format: 7,
  parse({ stoppedAt, ...body }) {
    const tracker = parseDefinition(body['tracker']);
    return tracker && (stoppedAt === null || isTime(stoppedAt))
      ? { type: 'MigrateTracker', tracker, stoppedAt, byOperator: true }
      : undefined;
  },
  fingerprintFields: ({ tracker }) => [tracker.trackerId],
  conflictKey,
  decide({ tracker, stoppedAt }, state) {
    const { trackerId } = tracker;
    if (state.trackers?.has(trackerId)) return accept();
    return accept(
      { type: 'TrackerLaunched', ...tracker },
      ...(stoppedAt === null ? [] : [{ type: 'TrackerStopped' as const, trackerId, stoppedAt }]),
    );
  },
};

const isTime = (value: unknown): value is number => Number.isSafeInteger(value);

function parseDefinition(json: unknown): TrackerDefinition | undefined {
  if (!isRecord(json)) return undefined;
  const { trackerId, track, source, endpoint, launchedAt } = json;
  const tracker = { trackerId, track, source, endpoint, launchedAt };
  return isDefinition(tracker) && [...tracker.track, tracker.endpoint ?? ''].every(isStorable) ? tracker : undefined;
}

const handlers: EventHandlers<TrackersState> = {
  TrackerLaunched(state, { trackerId }) {
    (state.trackers ??= new IdSet()).add(trackerId);
    (state.runningTrackers ??= new IdSet()).add(trackerId);
  },
  TrackerStopped: (state, { trackerId }) => state.runningTrackers?.delete(trackerId),
};

export const trackerCommands = {
  initial: { trackers: undefined, runningTrackers: undefined } as TrackersState,
  rejections: ['too-many-trackers'],
  commands: [launchTracker, stopTracker, migrateTracker],
  handlers,
} as const;
