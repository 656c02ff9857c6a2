import type { EventLog } from '../../events/event-log.ts';
import { openServerKey } from '../../network/federation/server/identity.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';
import { readSiteKey, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import type { Random } from '../../platform/random.ts';
import { createSiteKey } from '../../platform/site-key.ts';
import type { BackupSource } from './source.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';

/** `wrong` means that the key cannot decrypt the site's signing key. */
export type SiteKeyProblem = 'missing' | 'wrong';

/** A cluster's key comes from the settings of the command, which may differ from those of the gateways. A wrong key is left out. */
export async function saveSiteKey(source: BackupSource, folder: string): Promise<{ isSaved: boolean; problem?: SiteKeyProblem }> {
  const key = await readSiteKey(source.siteKeySource);
  const problem = source.embeddedLog ? undefined : await unlessDamaged(checkSiteKey(key, source.log, source.random), undefined);
  if (problem) return { isSaved: false, problem };
  if (key !== undefined) await writeSiteKey(folder, key);
  return { isSaved: key !== undefined };
}

/** Only a site that has federated has a secret in its log against which the key can be checked. */
export async function checkSiteKey(key: string | undefined, log: EventLog, random: Random): Promise<SiteKeyProblem | undefined> {
  if (key === undefined) return 'missing';
  const { value: signingKey } = await serverKeySetting.read(log);
  return signingKey && !openServerKey(createSiteKey(key, random), signingKey) ? 'wrong' : undefined;
}
