import type { FollowsSize } from './generated-follows.ts';
import type { Schedule } from './measure/sides.ts';
import type { DiskSizes } from './scenarios/disk.ts';
import type { OperationSizes } from './scenarios/operations.ts';
import type { ReturningSizes } from './scenarios/returning.ts';
import type { SeedSize } from './seeded-network.ts';
import type { HistorySizes } from './traffic/history.ts';

export interface PeerSizes {
  /** The follow counts of the two groups of readers. */
  readonly few: number;
  readonly many: number;
  /** Users in each group. */
  readonly readers: number;
}

export interface TrafficSizes {
  readonly history: HistorySizes;
  readonly schedule: Schedule;
  readonly lowRateSchedule: Schedule;
  /** Ends a round early on a fast machine, which would otherwise use up the users with cold caches. */
  readonly requestsPerRoundMax: number;
  /** Each operation alone. */
  readonly operations: {
    readonly schedule: Schedule;
    /** Per round, so that writes do not change the network much. */
    readonly requestsMax: number;
    /** Per round. Each uses up a user with cold caches. */
    readonly firstVisitsMax: number;
    /** How many requests are sent to count their statements. */
    readonly countedRequests: number;
  };
  /** How many pages, how many writes and how many mixed requests are compared with the peers' responses. */
  readonly checkedRequests: number;
  readonly primingWrites: number;
}

/** The workload sizes. `quickSizes` is only a smoke test. */
export interface Sizes {
  readonly schedule: Schedule;
  /** For the main comparisons: those with the peers, durable posts and the Mastodon API. */
  readonly longSchedule: Schedule;
  /** The rounds of jobs that run once, such as a replay. */
  readonly jobRounds: number;
  /** The rounds of imports and restores, each of which needs a new system. */
  readonly setupRounds: number;
  /** Priming sends one request per user, up to this time limit. */
  readonly primeMsMax: number;
  readonly connections: number;
  readonly commandsInFlight: number;
  /** The duration of the searches. */
  readonly searchMs: number;
  /** The size of the generated population, if there is no real data. */
  readonly generatedUsers: number;
  /** Users in the smaller log of the events scenario. */
  readonly feedUsers: number;
  readonly subscribers: number;
  readonly channelMembers: number;
  readonly viralLikes: number;
  readonly smallSite: { readonly years: number; readonly visitors: number };
  readonly federation: { readonly hosts: number; readonly followers: number };
  readonly peers: PeerSizes;
  readonly traffic: TrafficSizes;
  readonly photo: { readonly width: number; readonly height: number };
  /** The generated follow graph for the memory scenario. */
  readonly index: FollowsSize;
  readonly memory: { readonly posts: number; readonly passivated: number };
  readonly scaling: {
    readonly users: Readonly<Record<'small' | 'large', number>>;
    readonly connections: number;
    readonly sessionsMax: number;
  };
  /** `compare` measures `pairs` of systems in turn. The schedule is that of `tracing`. */
  readonly overhead: { readonly pairs: number; readonly schedule: Schedule };
  readonly continuousBackup: { readonly schedule: Schedule; readonly settleMs: number; readonly idleMs: number };
  readonly operations: OperationSizes;
  readonly million: SeedSize;
  readonly disk: DiskSizes;
  readonly returning: ReturningSizes;
  readonly cluster: {
    readonly users: number;
    /** Per round. */
    readonly commands: number;
    readonly inFlight: number;
    readonly roundTrips: number;
    readonly steadyPerSecond: number;
    readonly steadyMs: number;
  };
}

export const fullSizes: Sizes = {
  schedule: { warmUpRoundMs: 500, warmUpRoundsMax: 8, roundMs: 700, rounds: 4 },
  longSchedule: { warmUpRoundMs: 1_000, warmUpRoundsMax: 12, roundMs: 2_000, rounds: 5 },
  jobRounds: 3,
  setupRounds: 2,
  primeMsMax: 15_000,
  connections: 64,
  commandsInFlight: 64,
  searchMs: 10_000,
  generatedUsers: 13_688,
  feedUsers: 4_000,
  subscribers: 3_469,
  channelMembers: 100_000,
  viralLikes: 100_000,
  smallSite: { years: 1, visitors: 50 },
  federation: { hosts: 1_000, followers: 10_000 },
  peers: { few: 50, many: 5_000, readers: 5 },
  traffic: {
    history: { likes: 50_000, reposts: 5_000, replies: 5_000 },
    schedule: { warmUpRoundMs: 2_000, warmUpRoundsMax: 15, roundMs: 3_000, rounds: 5 },
    lowRateSchedule: { warmUpRoundMs: 8_000, warmUpRoundsMax: 8, roundMs: 20_000, rounds: 5, isLowRate: true },
    requestsPerRoundMax: 5_000,
    operations: {
      schedule: { warmUpRoundMs: 1_000, warmUpRoundsMax: 6, roundMs: 2_000, rounds: 5 },
      requestsMax: 1_500,
      firstVisitsMax: 300,
      countedRequests: 100,
    },
    checkedRequests: 300,
    primingWrites: 3_000,
  },
  photo: { width: 4_000, height: 3_000 },
  index: { users: 1_000_000, followsPerUser: 50 },
  memory: { posts: 10_000, passivated: 100_000 },
  scaling: { users: { small: 10, large: 100_000 }, connections: 8, sessionsMax: 10_000 },
  overhead: { pairs: 3, schedule: { warmUpRoundMs: 2_000, warmUpRoundsMax: 12, roundMs: 3_000, rounds: 8 } },
  continuousBackup: {
    schedule: { warmUpRoundMs: 8_000, warmUpRoundsMax: 6, roundMs: 60_000, rounds: 4, isLowRate: true },
    settleMs: 90_000,
    idleMs: 120_000,
  },
  operations: { small: 10, large: 1_000, rounds: 7 },
  million: { people: 1_000_000, posts: 1_000_000, readers: 1_000, followed: 500 },
  disk: {
    network: { people: 150_000, posts: 600_000, readers: 0, followed: 0 },
    limitMb: 256,
    eventsPerBatch: 4_096,
    schedule: { warmUpRoundMs: 0, warmUpRoundsMax: 8, roundMs: 0, rounds: 8 },
  },
  returning: {
    groups: { short: { events: 5, users: 96 }, typical: { events: 500, users: 96 }, long: { events: 5_000, users: 16 } },
    warmUpRounds: 2,
    rounds: 4,
  },
  cluster: { users: 2_000, commands: 6_000, inFlight: 256, roundTrips: 300, steadyPerSecond: 500, steadyMs: 12_000 },
};

const quickSchedule: Schedule = { warmUpRoundMs: 100, warmUpRoundsMax: 1, roundMs: 300, rounds: 1 };

export const quickSizes: Sizes = {
  schedule: quickSchedule,
  longSchedule: quickSchedule,
  jobRounds: 1,
  setupRounds: 1,
  primeMsMax: 1_000,
  connections: 16,
  commandsInFlight: 64,
  searchMs: 1_000,
  generatedUsers: 300,
  feedUsers: 300,
  subscribers: 100,
  channelMembers: 200,
  viralLikes: 200,
  smallSite: { years: 0.01, visitors: 8 },
  federation: { hosts: 20, followers: 100 },
  peers: { few: 5, many: 200, readers: 2 },
  traffic: {
    history: { likes: 500, reposts: 100, replies: 100 },
    schedule: quickSchedule,
    lowRateSchedule: quickSchedule,
    requestsPerRoundMax: 200,
    operations: { schedule: quickSchedule, requestsMax: 50, firstVisitsMax: 20, countedRequests: 10 },
    checkedRequests: 60,
    primingWrites: 20,
  },
  photo: { width: 800, height: 600 },
  index: { users: 2_000, followsPerUser: 50 },
  memory: { posts: 1_000, passivated: 1_000 },
  scaling: { users: { small: 10, large: 100 }, connections: 4, sessionsMax: 100 },
  overhead: { pairs: 1, schedule: quickSchedule },
  continuousBackup: { schedule: quickSchedule, settleMs: 0, idleMs: 1_000 },
  operations: { small: 5, large: 10, rounds: 1 },
  million: { people: 2_000, posts: 2_000, readers: 10, followed: 500 },
  disk: { network: { people: 2_000, posts: 2_000, readers: 0, followed: 0 }, limitMb: 256, eventsPerBatch: 256, schedule: quickSchedule },
  returning: {
    groups: { short: { events: 5, users: 4 }, typical: { events: 20, users: 4 }, long: { events: 50, users: 2 } },
    warmUpRounds: 0,
    rounds: 1,
  },
  cluster: { users: 100, commands: 500, inFlight: 32, roundTrips: 20, steadyPerSecond: 50, steadyMs: 6_000 },
};
