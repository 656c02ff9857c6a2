import type { Feature } from '../../model/feature.ts';
import { trackerCommands } from './commands.ts';
import { trackerErrors } from './errors.ts';
import { trackerEvents } from './events.ts';
import { unrecordedTrackers } from './unrecorded-rows.ts';
import type { Source, SourceRef } from './message.ts';
import type { TrackerStore } from './store.ts';
import { inLogColumn, trackerDefinitions, trackerTables } from './tables.ts';
import { clampPositions, isBy, keepIfCreatedBy } from '../../model/declarations/recovery.ts';
import { leaseWait } from '../../model/declarations/state-table.ts';

export const trackersFeature: Feature<'trackers'> = {
  events: trackerEvents,
  commands: [trackerCommands],
  errors: trackerErrors,
  tables: [trackerDefinitions],
  unrecordedRows: [unrecordedTrackers],
  state: {
    migrations: [trackerTables, inLogColumn],
    tables: [
      {
        name: 'trackers.sources',
        description: 'cursors of tracker sources',
        notInLogBecause: 'they change with every batch of messages',
        backup: 'all',
        onRecovery: (row, point) => row['type'] !== 'STARLING' || clampPositions('cursor')(row, point),
        onAccountDeletion: 'keep',
        expiry: 'never',
        timers: { reader_until: leaseWait },
        onErasure: 'rewrite',
      },
      {
        name: 'trackers.trackers',
        description: 'counters of trackers',
        notInLogBecause: 'they change with every batch of messages; the log defines the trackers',
        backup: 'all',
        // The worker recreates a missing row from the log, but never restarts a stopped tracker.
        onRecovery: (row, { time, omitted }) => isBy(row['launched_at'], time) && !omitted.trackers.has(row['id'] as string),
        onAccountDeletion: 'by-feature',
        owner: 'owner',
        expiry: 'never',
        onErasure: { rewriteAfter: async (database) => (await import('./deleted-owners.ts')).deleteOrphanedTrackers(database) },
      },
      {
        name: 'trackers.messages',
        description: 'messages collected by trackers',
        notInLogBecause: "they are copies of other people's posts",
        backup: 'all',
        onRecovery: keepIfCreatedBy('kept_at'),
        onAccountDeletion: 'by-feature',
        parent: { table: 'trackers.trackers', key: 'id', by: 'tracker' },
        expiry: 'by-feature',
        onErasure: 'rewrite',
      },
    ],
  },
  projectionNodeJobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "trackers collect other people's messages" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    trackers: { events: typeof trackerEvents; commands: [typeof trackerCommands]; errors: typeof trackerErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly trackers: TrackerStore;
    /** Undefined for a source that the operator has not allowed. */
    readonly trackerSources: (name: SourceRef) => Source | undefined;
  }
}
