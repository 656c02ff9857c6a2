import { realpath } from 'node:fs/promises';
import { ConfigError, type Config } from '../../config/config.ts';
import { findFederationObstacle } from '../../config/federation.ts';
import type { Role } from '../../config/settings.ts';
import { outboundBlock } from '../../network/instance/outbound/gate.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { refuseEmptyDatabase } from './database-switch.ts';
import { createNewStore, refuseStoreWithoutUploads } from './media-switch.ts';
import { planStart, type Plan, type Start } from './plan.ts';
import type { ProtectionName } from './protections.ts';
import { readRecord } from './read-record.ts';
import { refuseSharedStores } from './shared-stores.ts';
import { refuseUnmarkedBackend } from './unmarked-backend.ts';
import { findUpgradeTraces } from './upgrade-traces.ts';

export interface Purpose {
  readonly roles: readonly Role[];
  /** The operation of a temporary node. */
  readonly job: string | undefined;
}

/** The operations whose result depends on whether the site is public. */
const jobsWithAudience = ['import', 'export-user'];
/** The operations that use the media store, even in the temporary node of a cluster. */
const jobsWithMedia = ['erase', 'export-user', 'repair-media'];
/** A repair fills a new store, and a backup reports missing files by itself and must be possible before a repair. */
const jobsWithAnyStore = ['repair-media', 'backup'];

/**
 * Completes the settings from the record in the log. Call it before anything is written.
 * @throws {ConfigError} if the operator must state a setting.
 */
export async function recallSettings(config: Config, stores: OpenedStores, purpose: Purpose, logger: Logger): Promise<Plan> {
  const { log, directory } = stores;
  const { roles, job } = purpose;
  const recorded = await readRecord(log);
  if (recorded === undefined) {
    logger.error({}, 'the remembered settings are damaged, so the site runs as with --backend-only unless STARLING_BACKEND_ONLY is false');
    return { config: { ...config, backendOnly: config.backendOnly || !config.stated.includes('backendOnly') }, kept: [], events: [] };
  }
  const start: Start = {
    config,
    recorded,
    logId: log.id,
    location: await locationOf(config, directory),
    isServer: job === undefined,
    needed: findNeeded(config, purpose),
    isHeld: (await outboundBlock.read(log).catch(() => outboundBlock.empty)).value === 'recovered',
    isNewCopy: await exists(directory.inside(copiedTablesName)),
  };
  await refuseSharedStores(start, log);
  if (roles.includes('gateway') || jobsWithAudience.includes(job ?? '')) await refuseUnmarkedBackend(start, log);
  const traces = roles.includes('gateway') ? await findUpgradeTraces(start, stores, logger) : [];
  const plan = planStart({ ...start, recorded: new Map([...traces.map((trace) => [trace.name, trace] as const), ...recorded]) });
  const obstacle = roles.includes('gateway') && config.federation && findFederationObstacle(plan.config);
  if (obstacle)
    throw new ConfigError(
      `--federation: ${obstacle}, and this site has run with it: to make it public, set STARLING_BACKEND_ONLY to false`,
    );
  if (job !== 'mark-restored') await refuseEmptyDatabase(start, stores, logger);
  if (job === 'repair-media') await createNewStore({ ...start, config: plan.config }, stores, logger);
  const checksStore = start.needed.includes('media') && !jobsWithAnyStore.includes(job ?? '');
  const store = checksStore ? await refuseStoreWithoutUploads({ ...start, config: plan.config }, stores, logger) : [];
  // With that command, the operator accepts another database.
  const accepted = job === 'mark-restored' ? planStart({ ...start, isServer: true }).events.filter(({ name }) => name === 'database') : [];
  return { ...plan, events: [...traces, ...plan.events, ...store, ...accepted] };
}

export async function locationOf({ logEngine, space }: Config, directory: OpenedStores['directory']): Promise<string> {
  return logEngine === 'lmdb' ? realpath(directory.path) : `${logEngine}:${space ?? 'starling'}`;
}

function findNeeded({ logEngine }: Config, { roles, job = '' }: Purpose): ProtectionName[] {
  if (roles.includes('gateway')) return ['database', 'media', 'siteKey', 'backupTo'];
  if (logEngine === 'lmdb' || jobsWithMedia.includes(job)) return ['database', 'media'];
  return roles.includes('projections') ? ['database'] : [];
}
