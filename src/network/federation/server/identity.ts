import { createPrivateKey, generateKeyPair, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { ConfigError } from '../../../config/config.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { SiteKey } from '../../../platform/site-key.ts';
import type { NetworkServices } from '../../model/context.ts';
import { serverIdentityStream } from '../../instance/members-only/federating.ts';
import type { ServerKeyCreated } from './events.ts';
import { serverKeySetting } from './setting.ts';

const purpose = 'federation key';

/**
 * Returns the key with which all local actors sign. The first call creates it, and binds the system to `origin` permanently.
 * @throws {ConfigError}
 */
export async function loadServerKey(
  { systemStreams, siteKey }: NetworkServices,
  origin: string,
): Promise<{ privateKey: KeyObject; commit: number }> {
  if (siteKey === undefined) throw new ConfigError('--federation: set STARLING_SITE_KEY to the same value on every gateway');
  const { value, commit } = await serverKeySetting.change(systemStreams, async (key) =>
    key ? [] : [await createServerKey(siteKey, origin)],
  );
  const key = value!;
  if (key.origin !== origin)
    throw new ConfigError(`--public-url: other servers know this site as ${key.origin}: use that URL, or start without --federation`);
  const privateKey = openServerKey(siteKey, key);
  if (privateKey === undefined)
    throw new ConfigError(
      '--federation: the signing key was encrypted with another site key: restore site.key or STARLING_SITE_KEY, or run "starling federation rekey" if it is lost',
    );
  return { privateKey, commit: (await findFirstCommit(systemStreams.log)) ?? commit };
}

/** Replacing the key does not change when federation began. */
async function findFirstCommit(log: EventLog): Promise<number | undefined> {
  for await (const [first] of log.read(serverIdentityStream)) if (first) return first.commit;
  return undefined;
}

/** Returns undefined if another site key encrypted it. */
export function openServerKey(siteKey: SiteKey, { sealedKey }: ServerKeyCreated): KeyObject | undefined {
  const pem = siteKey.open(purpose, sealedKey);
  return pem === undefined ? undefined : createPrivateKey(pem);
}

export async function createServerKey(siteKey: SiteKey, origin: string): Promise<ServerKeyCreated> {
  const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2_048 });
  const sealedKey = siteKey.seal(purpose, privateKey.export({ type: 'pkcs8', format: 'pem' }));
  return { type: 'ServerKeyCreated', origin, sealedKey };
}
