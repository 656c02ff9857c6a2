import { isAbsolute } from 'node:path';
import { ConfigError, none, type Config } from '../../config/config.ts';
import { settings } from '../../config/settings.ts';
import type { LogId } from '../../events/ids.ts';
import type { RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import { allProtections, type Protection, type ProtectionName } from './protections.ts';

// A setting that a start states is recorded, and one that it omits keeps its recorded value. The start is refused if that value needs a
// secret, or if it belongs to another copy of the site, so that only the operator can know whether this copy replaces that one.

export interface Start {
  readonly config: Config;
  readonly recorded: ReadonlyMap<string, RememberedSetting>;
  readonly logId: LogId;
  /** The data directory of an embedded log, and otherwise the engine and the space. */
  readonly location: string;
  /** False for the temporary node of a command. */
  readonly isServer: boolean;
  /** The settings of scope `copy` that this node must not run without. */
  readonly needed: readonly ProtectionName[];
  /** True at the first start after a move or a copy, which has given this directory its own database, media and key. */
  readonly isNewCopy: boolean;
  /** True for a recovered copy, which writes no backup until `outbound allow` declares that it replaces its original. */
  readonly isHeld: boolean;
}

export interface Plan {
  readonly config: Config;
  /** The omitted settings that keep a recorded value. */
  readonly kept: readonly RememberedSetting[];
  readonly events: readonly RememberedSetting[];
}

/** @throws {ConfigError} that names every setting that the operator must state. */
export function planStart(start: Start): Plan {
  const { recorded, logId, location, needed } = start;
  let { config } = start;
  const [kept, events, problems]: [RememberedSetting[], RememberedSetting[], string[]] = [[], [], []];
  for (const [name, protection] of allProtections) {
    const found = recorded.get(name);
    const own = protection.scope === 'site' || (found?.logId === logId && found.location === location) ? found : undefined;
    const record = (value: string) => events.push({ type: 'SettingRemembered', name, value, logId, location });
    if (config.stated.includes(name)) {
      const value = protection.describe(config);
      if (value !== undefined && value !== own?.value && mayRecord(protection, own, value, start)) record(value);
    } else if (found === undefined || (protection.scope === 'copy' && found.value === none)) {
      continue;
    } else if (own) {
      const restored = protection.restore(own.value, config);
      if (restored) kept.push(own);
      else if (needed.includes(name)) problems.push(describeOmission(name, own));
      config = { ...config, ...restored };
    } else if (name === 'backupTo' && start.isHeld) {
      config = { ...config, ...protection.restore(found.value, config) };
    } else if (name === 'backupTo' || isRelocated(found, start)) {
      if (needed.includes(name)) problems.push(describeCopy(name, found));
    } else if (start.isNewCopy) {
      record(none);
    }
  }
  if (problems.length > 0) throw new ConfigError(problems.join('\n'));
  return { config, kept, events };
}

/** A variable in the shell that runs a command must not change how the server runs. */
const mayRecord = ({ isSetByCommands }: Protection, own: RememberedSetting | undefined, value: string, { isServer }: Start): boolean =>
  isServer || (isSetByCommands === true && own === undefined && value !== 'false');

/** Whether the data directory was renamed or copied with other tools. A restore and a recovery give the log a new id. */
const isRelocated = (found: RememberedSetting, { logId, location, isNewCopy }: Start): boolean =>
  found.logId === logId && isAbsolute(found.location) && isAbsolute(location) && !isNewCopy;

const alternatives: Partial<Record<ProtectionName, string>> = {
  database: 'use the embedded database, which lacks the sessions and other state tables',
  media: 'use the default store, which lacks the existing media',
  siteKey: 'use site.key in the data directory',
  backupTo: 'run without a continuous backup',
};

function describeOmission(name: ProtectionName, { value }: RememberedSetting): string {
  const variable = settings[name].environment;
  return `${variable} is not set, but this site uses ${value}. Starling stores no credentials, so set it again. To ${alternatives[name]}, set ${variable} to ${none}`;
}

function describeCopy(name: ProtectionName, { value, location }: RememberedSetting): string {
  const variable = settings[name].environment;
  return `${variable} is not set, but this site was restored, moved or copied from ${location}, which used ${value}. If it replaces that system, set it again. To ${alternatives[name]}, set ${variable} to ${none}`;
}
