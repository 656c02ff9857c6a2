import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { exists } from '../../platform/disk/exists.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import type { LogAddress } from '../log-copy/log-address.ts';
import { planStart } from './plan.ts';
import type { ProtectionName } from './protections.ts';
import { readRecord } from './read-record.ts';

/**
 * Does for a command that opens a site's stores by itself what `recallSettings` does for a node. Returns the media store if the site
 * remembers it and `config` omits it. The other stores need a secret.
 * @throws {ConfigError} if the operator must state one of the `needed` settings.
 */
export async function recallForReading(
  config: Config,
  { log, address }: { readonly log: EventLog; readonly address: LogAddress },
  needed: readonly ProtectionName[],
): Promise<Partial<Pick<Config, 'media'>>> {
  const isEmbedded = address.engine === 'lmdb';
  const plan = planStart({
    config,
    recorded: (await readRecord(log)) ?? new Map(),
    logId: log.id,
    location: isEmbedded ? await realpath(address.directory) : `${address.engine}:${address.space}`,
    isServer: false,
    needed,
    isHeld: false,
    isNewCopy: isEmbedded && (await exists(join(address.directory, copiedTablesName))),
  });
  return plan.kept.some(({ name }) => name === 'media') ? { media: plan.config.media } : {};
}
