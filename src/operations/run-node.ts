import { waitForCompleteView } from '../actors/cluster/complete-view.ts';
import { ConfigError, type Config } from '../config/config.ts';
import type { Role } from '../config/settings.ts';
import type { Logger } from '../platform/logger.ts';
import { outboundWarnings } from '../network/instance/outbound/gate.ts';
import { detectStateLoss } from '../network/state-loss.ts';
import type { Node } from '../node/node.ts';
import { snapshotFolder } from '../projections/snapshot/format.ts';
import { removeUnusedSnapshots } from './backup/saved-read-models.ts';
import { loadSavedSessions } from './backup/saved-sessions.ts';
import { checkWebhookTypes } from './check-webhook-types.ts';
import { loadCopiedTables } from './log-copy/copied-tables.ts';
import { serveControl } from './control/server.ts';
import { launchNode } from '../node/launch.ts';
import { createOperations } from './control/operations.ts';
import { systemClock } from '../platform/clock.ts';
import { refuseClusterDirectory } from './cluster/local-cluster.ts';
import { startErasureScheduler } from './erase/scheduler.ts';
import { refuseSharedServices } from './recover/isolation.ts';
import { recordRewind } from '../network/instance/rewinds/record.ts';
import { endCopiedHold, refuseMoved } from './move/marker.ts';
import { startSnapshotBuilder } from './snapshots/build-if-missing.ts';
import { applyBackupSetting, checkBackupSetting } from './continuous-backup/setting.ts';
import { recordPendingRewind } from './backup/pending-rewind.ts';
import { markExternalLog, refuseEmbeddedLog, refuseEmptySpace } from './remembered-settings/node-marker.ts';
import type { Plan } from './remembered-settings/plan.ts';
import { recallSettings } from './remembered-settings/recall.ts';
import { recordSettings, recordSettingsLater } from './remembered-settings/record.ts';
import { catchUpBackup } from './continuous-backup/catch-up.ts';
import type { OperationContext } from './runtime/context.ts';
import { refuseContainerStores } from './refuse-container-stores.ts';
import { openForFederation } from './federation/open-site.ts';

/** A node in this process, with its data directory and control socket. */
export interface LocalNode {
  readonly node: Node;
  /** The settings in effect, including those that the site remembers. */
  readonly config: Config;
  /** The remembered settings that the start omitted. */
  readonly kept: Plan['kept'];
  readonly runOperation: ReturnType<typeof createOperations>;
  /** For a temporary node, before it stops. Returns a warning if the continuous backup lacks what the node has written. */
  catchUpBackup(operation: OperationContext): Promise<string | undefined>;
  /** Stops the parts in reverse order, and releases the data directory last. */
  stop(): Promise<void>;
}

/** The bundled `worker.ts`. */
const workerProgram = new URL('../../dist/bundle/worker.js', import.meta.url);

/** `job` is the operation for which a command starts a temporary node. */
export async function runNode(config: Config, roles: readonly Role[], logger: Logger, job?: string): Promise<LocalNode> {
  // Otherwise a client could control the host of links in emails through a request header.
  if (roles.includes('gateway') && config.mail && config.publicUrl === undefined)
    throw new ConfigError('STARLING_MAIL: needs --public-url, the base URL for links in emails');
  if (roles.includes('gateway')) checkBackupSetting(config);
  await checkWebhookTypes(config);
  const loadNetwork = async () => (await import('../node/network.ts')).loadNetwork(config);
  if (config.logEngine === 'lmdb') await refuseClusterDirectory(config.dataDirectory);
  if (config.logEngine === 'lmdb') await refuseEmbeddedLog(config);
  await refuseSharedServices(config);
  const location = config.logEngine === 'lmdb' ? { directory: config.dataDirectory } : { space: config.space ?? 'starling' };
  const allowsMoved = job === 'allow-outbound' || job === 'backup';
  if ('directory' in location && !allowsMoved) await refuseMoved(location);
  let plan: Plan = { config, kept: [], events: [] };
  let unrecorded: Plan['events'] = [];
  let stopBackup: (() => Promise<void>) | undefined;
  const { node, directory, stack } = await launchNode(loadNetwork, config, {
    roles,
    logger,
    // A node that only runs an operation has no gateway.
    workerProgram: roles.includes('gateway') ? workerProgram : undefined,
    async completeSettings(stores) {
      if (config.logEngine !== 'lmdb') await refuseEmptySpace(config, stores);
      plan = await recallSettings(config, stores, { roles, job }, logger);
      if (roles.includes('gateway')) await refuseContainerStores(plan.config);
      return plan.config;
    },
    async beforeServing(opened, database, log, started) {
      if ('space' in location && !allowsMoved) await refuseMoved(location, database);
      // It stops after the gateway and the actors, so that it copies their last commits.
      started.push('continuous backup', () => stopBackup?.());
      await recordPendingRewind(opened.path, log, systemClock);
      await loadSavedSessions(opened, database, logger);
      await loadCopiedTables(opened, database, config.databaseUrl !== undefined);
      await detectStateLoss(database, log, logger, async () => {
        // A log that is full must not keep the site from being read.
        await recordRewind(log, 'lost-database', systemClock).catch((error: unknown) =>
          logger.warn({ error: String(error) }, 'could not record the loss of the database in the event log: run "starling mark-restored"'),
        );
      });
      const ports = { database, log, clock: systemClock };
      if (roles.includes('gateway')) await endCopiedHold(ports);
      if (roles.includes('gateway')) for (const warning of await outboundWarnings(log)) logger.warn({}, warning);
      const { updateUpgradeExemption } = await import('../network/instance/rate-limits/upgrade.ts');
      await updateUpgradeExemption(database, log, config.rates !== undefined).catch((error: unknown) =>
        logger.warn({ error: String(error) }, 'could not check whether accounts predate rate limits: the next start tries again'),
      );
      // A command that only reads, such as a backup before an upgrade, leaves the log as it is.
      if (roles.length > 0 || job === 'mark-restored') unrecorded = await recordSettings(plan.events, config, ports);
      if (roles.includes('gateway') && config.federation) await openForFederation(ports);
    },
  });
  try {
    if (roles.includes('gateway') && node.readSide)
      await removeUnusedSnapshots(directory.inside(snapshotFolder), node.readSide.projections, logger);
    // A node without roles runs its operation at once.
    if (roles.length === 0) await waitForCompleteView(node.membership, node.clock);
    if (config.logEngine !== 'lmdb' && job === undefined) await markExternalLog(config, directory.path);
    if (unrecorded.length > 0) stack.push('record of the settings', recordSettingsLater(unrecorded, node));
    stopBackup = await applyBackupSetting(node, plan.config);
    const lastCommit = job === undefined ? undefined : (await node.log.tail().catch(() => undefined))?.position.commit;
    const runOperation = createOperations(node);
    const control = await serveControl(directory.controlSocket, runOperation, { logger });
    let closing: Promise<void> | undefined;
    const closeControl = () => (closing ??= control.close());
    stack.push('control socket', closeControl);
    if (roles.includes('gateway') && node.log.editions) stack.push('erasure schedule', startErasureScheduler(node));
    if (roles.includes('actors')) stack.push('builder of actor snapshots', startSnapshotBuilder(node));
    return {
      node,
      config: plan.config,
      kept: plan.kept,
      runOperation,
      // Another command must not write through this node afterward.
      catchUpBackup: (operation) => closeControl().then(() => catchUpBackup(node, plan.config, lastCommit, operation)),
      stop: () => stack.stop(),
    };
  } catch (error) {
    await stack.stop();
    throw error;
  }
}
