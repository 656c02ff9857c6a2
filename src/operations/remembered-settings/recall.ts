import { realpath } from 'node:fs/promises';
import { ConfigError, type Config } from '../../config/config.ts';
import { findFederationObstacle } from '../../config/federation.ts';
import type { Role } from '../../config/settings.ts';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import { outboundBlock } from '../../network/instance/outbound/gate.ts';
import { rememberedSettings } from '../../network/instance/remembered-settings/setting.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { refuseEmptyDatabase } from './database-switch.ts';
import { planStart, type Plan, type Start } from './plan.ts';
import type { ProtectionName } from './protections.ts';
import { refuseUnmarkedBackend } from './unmarked-backend.ts';
import { findUpgradeTraces } from './upgrade-traces.ts';

export interface Purpose {
  readonly roles: readonly Role[];
  /** The operation of a temporary node. */
  readonly job: string | undefined;
}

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
    needed: findNeeded(config, roles),
    isHeld: (await outboundBlock.read(log).catch(() => outboundBlock.empty)).value === 'recovered',
    isNewCopy: await exists(directory.inside(copiedTablesName)),
  };
  if (roles.includes('gateway')) await refuseUnmarkedBackend(start, log);
  const traces = roles.includes('gateway') ? await findUpgradeTraces(start, stores, logger) : [];
  const plan = planStart({ ...start, recorded: new Map([...traces.map((trace) => [trace.name, trace] as const), ...recorded]) });
  const obstacle = roles.includes('gateway') && config.federation && findFederationObstacle(plan.config);
  if (obstacle)
    throw new ConfigError(
      `--federation: ${obstacle}, and this site has run with it: to make it public, set STARLING_BACKEND_ONLY to false`,
    );
  if (job !== 'mark-restored') await refuseEmptyDatabase(start, stores, logger);
  // With that command, the operator accepts another database.
  const accepted = job === 'mark-restored' ? planStart({ ...start, isServer: true }).events.filter(({ name }) => name === 'database') : [];
  return { ...plan, events: [...traces, ...plan.events, ...accepted] };
}

export async function locationOf({ logEngine, space }: Config, directory: OpenedStores['directory']): Promise<string> {
  return logEngine === 'lmdb' ? realpath(directory.path) : `${logEngine}:${space ?? 'starling'}`;
}

/** Returns undefined if the record is damaged. The node must still start, so that it can report the damage. */
async function readRecord(log: EventLog): Promise<Start['recorded'] | undefined> {
  try {
    return (await rememberedSettings.read(log)).value;
  } catch (error) {
    if (error instanceof LogCorrupt) return undefined;
    throw error;
  }
}

function findNeeded({ logEngine }: Config, roles: readonly Role[]): ProtectionName[] {
  if (roles.includes('gateway')) return ['database', 'media', 'siteKey', 'backupTo'];
  if (logEngine === 'lmdb') return ['database', 'media'];
  return roles.includes('projections') ? ['database'] : [];
}
