import type { Member } from '../../../actors/cluster/members.ts';
import type { Context } from '../../model/context.ts';
import type { PostTrace } from './post-traces.ts';
import { shardCount } from '../../../transport/subjects.ts';
import { countUploads, probeMediaStore, type MediaStatus } from './media-status.ts';
import type { ProjectionStatus } from '../../../projections/runner/statuses.ts';
import type { Activities, ActivityRate, StageTime } from './activities.ts';
import type { CountsBySecond } from '../../../gateway/live/throughput-history.ts';
import type { NodeEvent } from './node-events.ts';
import type { BackupStatus } from '../../instance/damage/backups.ts';
import type { Finding } from '../../../platform/findings.ts';
import { describeDamage } from '../../instance/damage/describe.ts';
import { readDamage } from '../../instance/damage/record.ts';

export interface DashboardView {
  readonly at: number;
  readonly nodes: readonly Member[];
  readonly rates: readonly ActivityRate[];
  readonly stages: readonly StageTime[];
  readonly latestStages: readonly StageTime[];
  readonly history: CountsBySecond;
  readonly replay: ReturnType<Activities['replay']>;
  readonly happenings: readonly NodeEvent[];
  readonly posts: readonly PostTrace[];
}

export interface ClusterSummary {
  readonly nodes: readonly Member[];
  readonly shardCount: number;
  readonly transport: string;
  readonly eventLog: string;
}

/**
 * Reads only the gateway's memory, because operators need the dashboard most while a dependency is down.
 * @throws FORBIDDEN
 */
export function getDashboard(context: Context): DashboardView {
  const { dashboard, operators, clock, cluster, throughput } = context.services;
  operators.authorize(context.viewerId);
  const { activities, nodeEvents, posts } = dashboard;
  return {
    at: clock.now(),
    nodes: cluster.nodes(),
    rates: activities.rates(),
    stages: activities.times(),
    latestStages: activities.latestTimes(),
    history: throughput.history.read(),
    replay: activities.replay(),
    happenings: nodeEvents.latest,
    posts: posts.latest,
  };
}

/** @throws FORBIDDEN */
export async function getMediaStatus({ services, viewerId }: Context): Promise<MediaStatus> {
  services.operators.authorize(viewerId);
  const [stored, store] = await Promise.all([
    countUploads(services.database),
    probeMediaStore(services.images.storage?.address, services.clock),
  ]);
  return { stored, ...store };
}

/** @throws FORBIDDEN */
export async function getFindings({ services, viewerId }: Context): Promise<readonly Finding[]> {
  services.operators.authorize(viewerId);
  return services.readFindings();
}

/** @throws FORBIDDEN */
export async function getDamage({ services, viewerId }: Context): Promise<string[]> {
  services.operators.authorize(viewerId);
  return describeDamage(await readDamage(services.database));
}

/** @throws FORBIDDEN */
export async function getBackupStatus({ services, viewerId }: Context): Promise<BackupStatus> {
  services.operators.authorize(viewerId);
  return services.readBackups();
}

export function getCluster({ services }: Context): ClusterSummary {
  const { transport, eventLog } = services.cluster;
  return { nodes: services.cluster.nodes(), shardCount, transport, eventLog };
}

export function listProjections({ services }: Context): Promise<readonly ProjectionStatus[]> {
  return services.cluster.projections();
}
