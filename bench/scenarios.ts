import type { Result } from './harness.ts';
import { measureBusyDay } from './scenarios/busy-day.ts';
import { measureCluster } from './scenarios/cluster.ts';
import { measureCores } from './scenarios/cores.ts';
import { measureDisk } from './scenarios/disk.ts';
import { measureErasure } from './scenarios/erasure.ts';
import { measureEvents } from './scenarios/events.ts';
import { measureFanOut } from './scenarios/fan-out.ts';
import { measureFederation } from './scenarios/federation.ts';
import { measureApps } from './scenarios/apps.ts';
import { measureWorstGrowth } from './scenarios/growth.ts';
import { measureHome } from './scenarios/home.ts';
import { measureImport } from './scenarios/import.ts';
import { measureMemory } from './scenarios/memory.ts';
import { measureMillion } from './scenarios/million.ts';
import { measurePeers } from './scenarios/peers.ts';
import { measureImages } from './scenarios/pictures.ts';
import { measurePosts } from './scenarios/posts.ts';
import { measureReplay } from './scenarios/replay.ts';
import { measureRestore } from './scenarios/restore.ts';
import { measureReturning } from './scenarios/returning.ts';
import { measureScaling } from './scenarios/scaling.ts';
import { measureSearch } from './scenarios/search.ts';
import { measureTraffic } from './scenarios/traffic.ts';
import type { Testbed } from './testbed.ts';
import { measureAgainstCheckout, measureTracing } from './scenarios/overhead.ts';
import { measureSmallSite } from './scenarios/small-site.ts';
import { measureIdle } from './scenarios/idle.ts';
import { measureMigration } from './scenarios/migration.ts';
import { measureChannels } from './scenarios/channels.ts';
import { measureFeeds } from './scenarios/feeds.ts';
import { measureOperations } from './scenarios/operations.ts';
import { measureContinuousBackup } from './scenarios/continuous-backup.ts';
import { measureNotifications } from './scenarios/notifications.ts';

/** A scenario that measures several things in turn yields each result as soon as it has it. */
type Results = AsyncIterable<Result> | Promise<readonly Result[]>;

// In run order: scenarios that add posts come after those that need the original data.
const scenarios = {
  traffic: measureTraffic,
  import: measureImport,
  replay: measureReplay,
  restore: measureRestore,
  events: measureEvents,
  home: measureHome,
  apps: measureApps,
  search: measureSearch,
  peers: measurePeers,
  pictures: measureImages,
  posts: measurePosts,
  'fan-out': measureFanOut,
  memory: measureMemory,
  scaling: measureScaling,
  million: measureMillion,
  cores: measureCores,
  cluster: measureCluster,
  returning: measureReturning,
  disk: measureDisk,
  growth: measureWorstGrowth,
  erasure: measureErasure,
  federation: measureFederation,
  migration: measureMigration,
  channels: measureChannels,
  notifications: measureNotifications,
  feeds: measureFeeds,
  operations: measureOperations,
  compare: measureAgainstCheckout,
  tracing: measureTracing,
  'continuous-backup': measureContinuousBackup,
  'small-site': measureSmallSite,
  idle: measureIdle,
  'busy-day': measureBusyDay,
} satisfies Record<string, (testbed: Testbed) => Results>;

export type ScenarioName = keyof typeof scenarios;
export const scenarioNames = Object.keys(scenarios) as readonly ScenarioName[];

/** These run only when named explicitly. */
const long = new Set<string>([
  'million',
  'disk',
  'erasure',
  'federation',
  'migration',
  'channels',
  'notifications',
  'feeds',
  'operations',
  'compare',
  'tracing',
  'continuous-backup',
  'small-site',
  'idle',
  'busy-day',
]);
export const defaultScenarios = scenarioNames.filter((name) => !long.has(name));

export const runScenario = (name: ScenarioName, testbed: Testbed): Results => scenarios[name](testbed);
