import { realpath, stat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { ConfigError, none } from '../../config/config.ts';
import { settings } from '../../config/settings.ts';
import type { EventLog } from '../../events/event-log.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { rememberedSettingsStream } from '../../network/instance/remembered-settings/events.ts';
import type { RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { silentLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import type { Start } from './plan.ts';
import { protections } from './protections.ts';

const stores = ['database', 'media', 'backupTo'] as const;

/**
 * A test on a copied data directory would erase the original's media, or take over its database or its backup. The whole record counts,
 * because the copy may have run with other stores since.
 * @throws {ConfigError}
 */
export async function refuseSharedStores({ config, recorded, logId, location, needed, isNewCopy }: Start, log: EventLog): Promise<void> {
  if (!isAbsolute(location) || isNewCopy) return;
  const problems: string[] = [];
  for (const name of stores.filter((each) => needed.includes(each) && config.stated.includes(each))) {
    const [value, last] = [protections[name].describe(config), recorded.get(name)];
    if (value === none || last === undefined || (last.location === location && last.value === value)) continue;
    for (const other of await readLastOfEachDirectory(log, name, logId)) {
      if ((await resolved(other.value)) !== (await resolved(value)) || !(await isOtherCopy(other.location, location, logId))) continue;
      const variable = settings[name].environment;
      problems.push(
        `${variable}: this site is a copy of ${other.location}, which uses ${other.value} too. If it replaces that directory, rename or ` +
          `delete that first. For a test, set ${variable} to a copy, or to ${none}`,
      );
    }
  }
  if (problems.length > 0) throw new ConfigError(problems.join('\n'));
}

async function readLastOfEachDirectory(log: EventLog, name: string, logId: string): Promise<RememberedSetting[]> {
  const last = new Map<string, RememberedSetting>();
  for await (const commits of log.read(rememberedSettingsStream))
    for (const event of commits.flatMap(({ events }) => events))
      if (event.type === 'SettingRemembered' && event.name === name && event.logId === logId) last.set(event.location, event);
  return [...last.values()].filter(({ location }) => isAbsolute(location));
}

const resolved = async (store: string): Promise<string> => (isAbsolute(store) ? realpath(store).catch(() => store) : store);

/** The other path may be gone, lead to the same directory, or hold another site by now. */
async function isOtherCopy(other: string, own: string, logId: string): Promise<boolean> {
  const directory = join(other, logFolder);
  const [its, ours] = await Promise.all([stat(directory).catch(() => undefined), stat(join(own, logFolder))]);
  if (its === undefined || (its.dev === ours.dev && its.ino === ours.ino)) return false;
  const log = await openLmdbLog({ directory, eventTypes, random: systemRandom, logger: silentLogger, readOnly: true }).catch(
    () => undefined,
  );
  await log?.close();
  return log?.id === logId;
}
