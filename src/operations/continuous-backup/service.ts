import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import type { Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import { saveProgress } from '../../network/instance/continuous-backup/table.ts';
import type { Node } from '../../node/node.ts';
import { repeat } from '../../platform/repeat.ts';
import { backUpInBackground } from '../runtime/background.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { runWriter, type RunningWriter } from './write/run-writer.ts';
import type { ContinuousSource } from './write/source.ts';

const reportIntervalMs = 1_000;
/** A row that was lost with the database comes back after this long. */
const idleReportMs = 60_000;

/**
 * Runs on every gateway, because only gateways have the media store and the site key. In a cluster, the one that holds the lease writes.
 * A single server needs no lease, and so keeps copying commits while its database is down. Returns a function that stops it.
 */
export function startContinuousBackup(node: Node, location: StoreAddress, config: Config): () => Promise<void> {
  const stopped = new AbortController();
  const source = continuousSourceOf(node, location, config, stopped.signal);
  const startedAt = node.clock.now();
  const leaseMs = node.embeddedLog ? 0 : limits.backupLeaseMs;
  let writer: RunningWriter | undefined = node.embeddedLog && runWriter(source);
  let saved = { text: '', atMs: 0 };

  const save = (forMs: number) =>
    saveProgress(source.database, {
      location: nameOfStore(location),
      holder: node.id,
      leaseMs: forMs,
      progress: { startedAt, ...writer?.progress() },
    });

  const failure = 'could not save the progress of the continuous backup; retrying every second';
  const stopReports = repeat(node, { firstMs: 0, intervalMs: reportIntervalMs, failure }, async () => {
    const current = { text: JSON.stringify(writer?.progress() ?? {}), atMs: node.clock.monotonicMs() };
    if (current.text === saved.text && current.atMs - saved.atMs < (leaseMs / 4 || idleReportMs)) return;
    if (await save(leaseMs)) writer ??= runWriter(source);
    else if (leaseMs > 0) writer = void (await writer?.stop());
    saved = current;
  });

  return async () => {
    await stopReports();
    stopped.abort();
    await writer?.stop();
    // The lease also ends by itself.
    if (writer) await save(0).catch(() => undefined);
  };
}

export function continuousSourceOf(
  node: Node,
  location: StoreAddress,
  { name, backupDays }: Pick<Config, 'name' | 'backupDays'>,
  signal: AbortSignal,
): ContinuousSource {
  const { database, projections, caughtUp } = requireReadSide(node);
  return {
    ...node,
    database,
    projections,
    caughtUp,
    location,
    dataDirectory: node.directory.path,
    retentionMs: backupDays * 24 * 3_600_000,
    server: `${node.publicUrl ?? node.url} on ${name}${node.embeddedLog ? `:${node.directory.path}` : ''}`,
    startBackground: () => backUpInBackground(node, signal),
  };
}
