import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { isTrackerId, trackerFields } from './events.ts';

interface TrackersState {
  /** Includes the stopped trackers. */
  trackers: IdSet | undefined;
  runningTrackers: IdSet | undefined;
}

/** All trackers of a user count toward one limit. */
const conflictKey = () => 'trackers';

const launchTracker = defineCommand('LaunchTracker', {
  format: 7,
  fields: { tracker: field.record(trackerFields) },
  fingerprint: ({ tracker: { track, source, endpoint } }) => [track, source, endpoint],
  conflictKey,
  decide({ tracker }, state: TrackersState) {
    if (state.trackers?.has(tracker.trackerId)) return accept();
    if ((state.runningTrackers?.size ?? 0) >= limits.trackersPerUserMax) return reject('too-many-trackers');
    return accept({ type: 'TrackerLaunched', ...tracker });
  },
});

const stopTracker = defineCommand('StopTracker', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { trackerId: field.matching(isTrackerId), stoppedAt: field.integer },
  fingerprint: ['trackerId'],
  conflictKey,
  decide: ({ trackerId, stoppedAt }, state: TrackersState) =>
    state.runningTrackers?.has(trackerId) ? accept({ type: 'TrackerStopped', trackerId, stoppedAt }) : accept(),
});

const migrateTracker = defineCommand('MigrateTracker', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { tracker: field.record(trackerFields), stoppedAt: field.integer.orNull(), byOperator: operatorOnly },
  fingerprint: ({ tracker }) => [tracker.trackerId],
  conflictKey,
  decide({ tracker, stoppedAt }, state: TrackersState) {
    const { trackerId } = tracker;
    if (state.trackers?.has(trackerId)) return accept();
    return accept(
      { type: 'TrackerLaunched', ...tracker },
      ...(stoppedAt === null ? [] : [{ type: 'TrackerStopped' as const, trackerId, stoppedAt }]),
    );
  },
});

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
