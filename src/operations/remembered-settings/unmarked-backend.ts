import { ConfigError } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { registrationStream } from '../../network/identity/registration/events.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { membersOnlyStream } from '../../network/instance/members-only/events.ts';
import { creationStream } from '../../network/instance/new-site/events.ts';
import type { Start } from './plan.ts';

/** The beginning of a log shows how its site gets its users, and reading it does not delay a start. */
const commitsMax = 1_000;

/**
 * Releases up to 0.6.0 did not record `--backend-only`. If a product's server has created most accounts, and nobody has ever chosen who can
 * sign up or read, the operator has to say whether the site is public.
 * @throws {ConfigError}
 */
export async function refuseUnmarkedBackend({ config, recorded }: Start, log: EventLog): Promise<void> {
  if (config.stated.includes('backendOnly') || recorded.has('backendOnly') || config.federation) return;
  if (await unlessDamaged(looksLikeBackend(log), false))
    throw new ConfigError(
      'STARLING_BACKEND_ONLY is not set, but a server key has created most accounts of this site, and its earlier release did not record ' +
        'whether it is public. Start it once with --backend-only or, if anyone may read it and sign up, set STARLING_BACKEND_ONLY to false',
    );
}

async function looksLikeBackend(log: EventLog): Promise<boolean> {
  for (const stream of [creationStream, registrationStream, membersOnlyStream]) if ((await log.head(stream)) !== 'no-stream') return false;
  const end = (await log.tail())?.position.commit;
  if (end === undefined) return false;
  const types: string[] = [];
  const reading = new AbortController();
  try {
    let commits = 0;
    for await (const batch of log.subscribe('start', reading.signal)) {
      for (const { events } of batch) types.push(...events.map(({ type }) => type));
      if ((commits += batch.length) >= commitsMax || batch.at(-1)!.commit >= end) break;
    }
  } finally {
    reading.abort();
  }
  const count = (wanted: string) => types.filter((type) => type === wanted).length;
  return count('ExternalIdLinked') > 0 && 2 * count('ExternalIdLinked') >= count('UserRegistered');
}
