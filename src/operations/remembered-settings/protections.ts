import { isAbsolute, join } from 'node:path';
import { nameOfDatabase } from '../../config/addresses/database.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { none, type Config } from '../../config/config.ts';
import type { SettingName } from '../../config/settings.ts';
import type { Handle } from '../../platform/handle.ts';

/** A setting whose omission would open the site, or lose or leak its data. */
export interface Protection {
  /** `site`: the value holds for every copy of the site. `copy`: it names something that two copies must not share. */
  readonly scope: 'site' | 'copy';
  /** Whether a command that writes to a stopped server records it too, unless the site has a value already. */
  readonly isSetByCommands?: true;
  /** The value as the operator would write it, but without secrets. Undefined if the setting is not in use. */
  describe(config: Config): string | undefined;
  /** Returns undefined if that would take a secret. */
  restore(value: string, config: Config): Partial<Config> | undefined;
}

/** The names and values are stored. */
export const protections = {
  backendOnly: {
    scope: 'site',
    isSetByCommands: true,
    describe: ({ backendOnly }) => String(backendOnly),
    restore: (value) => ({ backendOnly: value === 'true' }),
  },
  internetAccess: {
    scope: 'site',
    describe: ({ internetAccess }) => internetAccess.join() || none,
    restore: (value, { internetAccess }) => ({ internetAccess: internetAccess.filter((feature) => value.split(',').includes(feature)) }),
  },
  webhookTypes: {
    scope: 'site',
    describe: ({ webhook }) => webhook && (webhook.types?.join() ?? 'all'),
    restore: (value, { webhook }) => (webhook && value !== 'all' ? { webhook: { ...webhook, types: value.split(',') } } : {}),
  },
  // Omitting the list ends the roles. But whoever took one of its handles meanwhile would become an operator when it returns.
  operators: {
    scope: 'site',
    describe: ({ operators }) => (operators === 'everybody' || operators.length === 0 ? undefined : operators.join()),
    restore: (value) => ({ formerOperators: value.split(',') as Handle[] }),
  },
  backupDays: retention('backupDays'),
  keepDays: retention('keepDays'),
  remoteContentDays: retention('remoteContentDays'),
  database: {
    scope: 'copy',
    isSetByCommands: true,
    describe: ({ databaseUrl }) => (databaseUrl === undefined ? none : nameOfDatabase(databaseUrl)),
    restore: () => undefined,
  },
  media: {
    scope: 'copy',
    isSetByCommands: true,
    describe: ({ media, dataDirectory }) => (!media || nameOfStore(media) === join(dataDirectory, 'media') ? none : nameOfStore(media)),
    restore: (value) => (isAbsolute(value) ? { media: { folder: value } } : undefined),
  },
  siteKey: {
    scope: 'copy',
    describe: ({ siteKey }) => (siteKey && 'hex' in siteKey ? 'a secret key' : none),
    restore: () => undefined,
  },
  backupTo: {
    scope: 'copy',
    describe: ({ backupTo }) => (backupTo ? nameOfStore(backupTo) : none),
    restore: (value) => (isAbsolute(value) ? { backupTo: { folder: value } } : undefined),
  },
} as const satisfies Partial<Record<SettingName, Protection>>;

export type ProtectionName = keyof typeof protections;

export const allProtections = Object.entries(protections) as [ProtectionName, Protection][];

function retention(name: 'backupDays' | 'keepDays' | 'remoteContentDays'): Protection {
  return { scope: 'site', describe: (config) => String(config[name]), restore: (value) => ({ [name]: Number(value) }) };
}
