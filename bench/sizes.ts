import type { FollowsSize } from './generated-follows.ts';
import type { SocialSizes } from './social-load.ts';
import type { SeedSize } from './seeded-network.ts';

export interface PeerSizes {
  /** The follow counts of the two groups of readers. */
  readonly few: number;
  readonly many: number;
  /** Users in each group. */
  readonly readers: number;
  /** Measuring CPU time needs a shorter round than measuring throughput. */
  readonly cpuMs: number;
}

/** The workload sizes. `quickSizes` is only a smoke test. */
export interface Sizes {
  readonly rounds: number;
  readonly importRounds: number;
  readonly roundMs: number;
  /** A warm-up sends one request per user, up to this time limit. */
  readonly warmUpMsMax: number;
  readonly connections: number;
  readonly commandsInFlight: number;
  readonly latencyMs: number;
  /** The size of the generated population, if there is no real data. */
  readonly generatedUsers: number;
  /** Users in the smaller log of the events scenario. */
  readonly feedUsers: number;
  readonly subscribers: number;
  readonly peers: PeerSizes;
  readonly photo: { readonly width: number; readonly height: number };
  readonly social: SocialSizes;
  /** The generated follow graph for the memory scenario. */
  readonly index: FollowsSize;
  readonly memory: { readonly posts: number; readonly passivated: number };
  /** Posts per fan-out round. */
  readonly fanOutPosts: number;
  readonly scaling: {
    readonly users: readonly number[];
    readonly rounds: number;
    readonly roundMs: number;
    readonly connections: number;
    readonly sessionsMax: number;
  };
  /** `pairs` of systems are compared in turn, with `requests` in each round. */
  readonly overhead: {
    readonly pairs: number;
    readonly warmUpRounds: number;
    readonly rounds: number;
    readonly requests: Record<'page' | 'post', number>;
  };
  readonly million: SeedSize & { readonly pagesPerRound: number };
  readonly cluster: {
    readonly users: number;
    /** Per round. */
    readonly commands: number;
    readonly inFlight: number;
    readonly roundTrips: number;
    readonly rounds: number;
    readonly steadyPerSecond: number;
    readonly steadyMs: number;
  };
}

export const fullSizes: Sizes = {
  rounds: 5,
  importRounds: 3,
  roundMs: 3_000,
  warmUpMsMax: 20_000,
  connections: 64,
  commandsInFlight: 64,
  latencyMs: 10_000,
  generatedUsers: 13_688,
  feedUsers: 4_000,
  subscribers: 3_469,
  peers: { few: 50, many: 5_000, readers: 5, cpuMs: 1_000 },
  photo: { width: 4_000, height: 3_000 },
  social: { likes: 50_000, reposts: 10_000, replies: 5_000 },
  index: { users: 1_000_000, followsPerUser: 50 },
  memory: { posts: 10_000, passivated: 100_000 },
  fanOutPosts: 1,
  scaling: { users: [10, 1_000, 100_000], rounds: 5, roundMs: 1_000, connections: 8, sessionsMax: 10_000 },
  overhead: { pairs: 3, warmUpRounds: 2, rounds: 8, requests: { page: 25_000, post: 10_000 } },
  million: { people: 1_000_000, posts: 1_000_000, readers: 1_000, followed: 500, pagesPerRound: 5_000 },
  cluster: { users: 2_000, commands: 20_000, inFlight: 256, roundTrips: 500, rounds: 3, steadyPerSecond: 500, steadyMs: 12_000 },
};

export const quickSizes: Sizes = {
  rounds: 1,
  importRounds: 1,
  roundMs: 400,
  warmUpMsMax: 1_000,
  connections: 16,
  commandsInFlight: 64,
  latencyMs: 1_000,
  generatedUsers: 300,
  feedUsers: 300,
  subscribers: 100,
  peers: { few: 5, many: 200, readers: 2, cpuMs: 400 },
  photo: { width: 800, height: 600 },
  social: { likes: 500, reposts: 100, replies: 50 },
  index: { users: 2_000, followsPerUser: 50 },
  memory: { posts: 1_000, passivated: 1_000 },
  fanOutPosts: 2,
  scaling: { users: [10, 100], rounds: 1, roundMs: 200, connections: 4, sessionsMax: 100 },
  overhead: { pairs: 1, warmUpRounds: 0, rounds: 1, requests: { page: 500, post: 500 } },
  million: { people: 2_000, posts: 2_000, readers: 10, followed: 500, pagesPerRound: 300 },
  cluster: { users: 100, commands: 500, inFlight: 32, roundTrips: 20, rounds: 1, steadyPerSecond: 50, steadyMs: 6_000 },
};
