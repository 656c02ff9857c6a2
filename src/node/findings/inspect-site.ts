import type { Member } from '../../actors/cluster/members.ts';
import { unsupportedNodeWarnings } from '../../actors/cluster/unsupported-nodes.ts';
import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { missingExtensionWarnings } from '../../network/extension/rule/requirement.ts';
import { federationWarnings } from '../../network/federation/stores/peers/monitoring.ts';
import { readBackupStatus, type BackupStatus } from '../../network/instance/damage/backups.ts';
import { damageOf } from '../../network/instance/damage/damage.ts';
import { describeDamage } from '../../network/instance/damage/describe.ts';
import { describeFailure, printableReason } from '../../network/instance/health/describe.ts';
import { readDependencyFailures, type DependencyFailure } from '../../network/instance/health/table.ts';
import { outboundWarnings } from '../../network/instance/outbound/gate.ts';
import { probeMediaStore, type MediaStoreStatus } from '../../network/monitoring/dashboard/media-status.ts';
import { stateLossWarnings } from '../../network/state-loss.ts';
import { unrecordedRowWarnings } from '../../network/unrecorded-rows.ts';
import type { Clock } from '../../platform/clock.ts';
import type { KnownDamage } from '../../platform/damage.ts';
import type { Finding, FindingLevel } from '../../platform/findings.ts';
import { readOldestVersion } from '../../projections/oldest-version.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { ProjectionStatus } from '../../projections/runner/statuses.ts';
import { measureStorage, type Storage, type StoreFolders } from '../storage.ts';
import {
  findClusterProblems,
  findExcludedNodeProblems,
  findReplicaWarnings,
  readLogStatus,
  toNodeStatus,
  toReadModelStatus,
  type LogStatus,
  type NodeStatus,
  type ReadModelStatus,
} from './cluster.ts';
import { loadErasureStatus, type ErasureStatus } from './erasure-status.ts';
import { findExtensionTableWarnings, readExtensionTables } from './extension-tables.ts';
import { findLagWarnings } from './lag-warnings.ts';
import { findStorageWarnings } from './storage-warnings.ts';

// The one source of findings. Add a check here, and `starling status`, the dashboard and the metrics all report it.

/** A site as one process can reach it, whether that process is a node or not. */
export interface InspectedSite {
  readonly log: EventLog;
  readonly database: Database | undefined;
  readonly members: readonly Member[];
  /** Undefined if this process does not use the media store. */
  readonly media: Config['media'];
  readonly folders: StoreFolders;
  readonly clock: Clock;
  readonly readStatuses: (database: Database) => Promise<readonly ProjectionStatus[]>;
  /** The problems that keep this process from serving requests. */
  readonly findOwnProblems: (statuses: readonly ProjectionStatus[]) => Promise<readonly string[]>;
  readonly readDamage: () => Promise<readonly KnownDamage[]>;
}

export interface Inspection {
  /** Problems come first, and notes last. */
  readonly findings: readonly Finding[];
  readonly damage: readonly KnownDamage[];
  /** Null without a database. */
  readonly backups: BackupStatus | null;
  /** Null if the log is unavailable. */
  readonly log: LogStatus | null;
  /** All nodes that respond. */
  readonly nodes: readonly NodeStatus[];
  readonly projections: readonly ReadModelStatus[];
  readonly mediaStore: MediaStoreStatus;
  /** External systems whose most recent use failed, on any gateway. */
  readonly dependencyFailures: readonly DependencyFailure[];
  /** Null on EventStoreDB. */
  readonly erasure: ErasureStatus | null;
  /** The disks and the NATS stream that this process can measure. */
  readonly storage: readonly Storage[];
}

const levels: readonly FindingLevel[] = ['PROBLEM', 'DEGRADED', 'WARNING', 'NOTE'];

/** Never rejects, because operators need the findings most while something is down. A check that fails is a finding too. */
export async function inspectSite(site: InspectedSite): Promise<Inspection> {
  const { log, database, members, clock } = site;
  const failures = new Set<string>();
  const attempt = <T, Otherwise>(check: Promise<T> | undefined, otherwise: Otherwise): Promise<T | Otherwise> =>
    check?.catch((error: Error) => {
      // Damage has its own finding.
      if (!damageOf(error)) failures.add(`a check failed: ${printableReason(error.message)}`);
      return otherwise;
    }) ?? Promise.resolve(otherwise);
  const warnings = async (topic: string, check: Promise<readonly string[]> | undefined) =>
    toFindings('WARNING', topic, await attempt(check, []));

  const readingStatuses = attempt(database && site.readStatuses(database), []);
  const [statuses, own, logStatus, extensionTables, mediaStore, recordedFailures, erasure, storage, backups, oldestVersion, ...others] =
    await Promise.all([
      readingStatuses,
      attempt(readingStatuses.then(site.findOwnProblems), []),
      attempt(readLogStatus(log), null),
      attempt(readExtensionTables(database, log), []),
      probeMediaStore(site.media, clock),
      // The database of an older release lacks the table.
      database ? readDependencyFailures(database).catch(() => []) : [],
      loadErasureStatus({ log, database, clock }),
      measureStorage(log, site.folders, clock),
      attempt(database && readBackupStatus(database, log, clock), null),
      // An empty database lacks the table.
      database ? readOldestVersion(database).catch(() => 0) : 0,
      warnings('outbound', outboundWarnings(log)),
      warnings('extension', missingExtensionWarnings(log, members)),
      warnings('read-models', database && readingStatuses.then((found) => findLagWarnings(found, { log, database, clock }))),
      warnings('federation', database && federationWarnings(database, log)),
      warnings('state-tables', database && stateLossWarnings(database)),
      warnings('state-tables', database && unrecordedRowWarnings(database)),
    ]);
  // This comes last, because the other checks may meet damage.
  const damage = await attempt(site.readDamage(), []);
  const [nodes, projections] = [members.map((member) => toNodeStatus(member, members)), statuses.map(toReadModelStatus)];
  const dependencyFailures = recordedFailures.filter((failure) => !isSuperseded(failure, mediaStore));
  const { continuous } = backups ?? {};
  const unmentioned = projections.filter(({ name }) => !own.some((problem) => problem.includes(`"${name}"`)));
  const findings = [
    ...toFindings('PROBLEM', 'damage', describeDamage(damage)),
    ...toFindings('PROBLEM', 'node', [...own, ...failures]),
    ...toFindings('PROBLEM', 'cluster', [...findClusterProblems(nodes, unmentioned), ...findExcludedNodeProblems(members, oldestVersion)]),
    ...toFindings('PROBLEM', 'media', findMediaProblems(mediaStore)),
    ...toFindings('WARNING', 'cluster', [...unsupportedNodeWarnings(members), ...(logStatus ? findReplicaWarnings(logStatus) : [])]),
    ...others.flat(),
    ...toFindings('WARNING', 'storage', findStorageWarnings(storage)),
    ...toFindings('WARNING', 'erasure', erasure?.warnings),
    ...toFindings('WARNING', 'extension', findExtensionTableWarnings(extensionTables)),
    ...dependencyFailures.flatMap((failure) =>
      toFindings(failure.severity === 'problem' ? 'DEGRADED' : 'WARNING', 'dependency', [describeFailure(failure)]),
    ),
    ...toFindings(continuous?.failure ? 'DEGRADED' : 'WARNING', 'backup', continuous?.warnings),
    ...toFindings('NOTE', 'backup', continuous?.notes),
  ];
  return {
    findings: findings.toSorted((a, b) => levels.indexOf(a.level) - levels.indexOf(b.level)),
    damage,
    backups,
    log: logStatus,
    nodes,
    projections: [...projections, ...extensionTables.map(toReadModelStatus)],
    mediaStore,
    dependencyFailures,
    erasure,
    storage,
  };
}

const toFindings = (level: FindingLevel, topic: string, texts: readonly string[] = []): Finding[] =>
  texts.map((text) => ({ level, topic, text }));

function findMediaProblems({ away }: MediaStoreStatus): string[] {
  return away ? [`the media store is unavailable (${away}): text still works, but image requests return 503`] : [];
}

/** A fresh probe of the store supersedes recorded download failures. If the store is unavailable, it supersedes all storage failures. */
function isSuperseded({ dependency, part }: DependencyFailure, { store, away }: MediaStoreStatus): boolean {
  return dependency === 'storage' && store !== null && (part === 'downloads' || away !== null);
}
