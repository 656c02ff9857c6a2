// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../base/operation.ts';

export type FindingLevel = 'DEGRADED' | 'NOTE' | 'PROBLEM' | 'WARNING';

export type SystemStateQuery = {
  readonly machineRoom: {
    readonly nodes: ReadonlyArray<{
      readonly id: string;
      readonly name: string;
      readonly pid: number | null;
      readonly roles: ReadonlyArray<string>;
      readonly phase: string;
      readonly shards: ReadonlyArray<number>;
      readonly activeActors: number;
      readonly commandsPerSecond: number;
    }>;
    readonly rates: ReadonlyArray<{ readonly kind: string; readonly type: string; readonly perSecond: number }>;
    readonly history: {
      readonly commands: ReadonlyArray<number>;
      readonly events: ReadonlyArray<number>;
      readonly projected: ReadonlyArray<number>;
      readonly pushed: ReadonlyArray<number>;
    };
    readonly stages: ReadonlyArray<{
      readonly stage: string;
      readonly medianMs: number | null;
      readonly slowMs: number | null;
    }>;
    readonly projections: ReadonlyArray<{
      readonly name: string;
      readonly lagEvents: number;
      readonly rebuilding: boolean;
      readonly stoppedBy: string | null;
    }> | null;
    readonly replay: { readonly done: number; readonly total: number } | null;
    readonly happenings: ReadonlyArray<{
      readonly at: string;
      readonly text: string;
      readonly messageId: string | null;
      readonly messageParameters: ReadonlyArray<{ readonly name: string; readonly value: string }>;
    }>;
    readonly posts: ReadonlyArray<{
      readonly createdAt: string;
      readonly committedAt: string;
      readonly projectedAt: string;
      readonly pushedAt: string;
      readonly post: { readonly id: string; readonly text: string; readonly author: { readonly name: string } } | null;
    }>;
  };
};
export const systemStateQuery = (
  "{machineRoom{nodes{id name pid roles phase shards activeActors commandsPerSecond}rates{kind type perSecond}history{commands events projected pushed}stages:latestStages{stage medianMs slowMs}projections{name lagEvents rebuilding stoppedBy}replay{done total}happenings{at text messageId messageParameters{name value}}posts{createdAt committedAt projectedAt pushedAt post{id text author{name}}}}}"
) as Operation<SystemStateQuery, Record<string, never>>;

export type PictureStatusQuery = {
  readonly machineRoom: {
    readonly pictures: {
      readonly stored: { readonly count: number; readonly bytes: number } | null;
      readonly store: string | null;
      readonly away: string | null;
    };
  };
};
export const pictureStatusQuery = (
  "{machineRoom{pictures{stored{count bytes}store away}}}"
) as Operation<PictureStatusQuery, Record<string, never>>;

export type HealthQuery = {
  readonly machineRoom: {
    readonly findings: ReadonlyArray<{ readonly level: FindingLevel; readonly text: string }>;
    readonly backups: {
      readonly ageSeconds: number | null;
      readonly continuous: {
        readonly location: string;
        readonly lagSeconds: number;
        readonly failure: string | null;
      } | null;
    } | null;
  };
};
export const healthQuery = (
  "{machineRoom{findings{level text}backups{ageSeconds continuous{location lagSeconds failure}}}}"
) as Operation<HealthQuery, Record<string, never>>;

export type RunsQuery = {
  readonly statistics: {
    readonly runs: {
      readonly edges: ReadonlyArray<{
        readonly node: {
          readonly id: string;
          readonly label: string | null;
          readonly startedAt: string;
          readonly endedAt: string | null;
          readonly amount: number;
          readonly speed: number;
        };
      }>;
    };
  };
};
export const runsQuery = (
  "{statistics{runs(first:6){edges{node{id label startedAt endedAt amount speed}}}}}"
) as Operation<RunsQuery, Record<string, never>>;

export type ThroughputSubscription = {
  readonly throughput: { readonly byType: ReadonlyArray<{ readonly type: string; readonly perSecond: number }> };
};
export const throughputSubscription = (
  "subscription{throughput(everyMs:1000){byType{type perSecond}}}"
) as Operation<ThroughputSubscription, Record<string, never>>;
