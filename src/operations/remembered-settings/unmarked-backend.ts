import { ConfigError } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { serverIdentityStream } from '../../network/instance/members-only/federating.ts';
import { registrationStream } from '../../network/identity/registration/events.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { creationStream } from '../../network/instance/new-site/events.ts';
import { beginsWithAny } from './log-beginning.ts';
import type { Start } from './plan.ts';

/**
 * Releases up to 0.6.0 did not record `--backend-only`, and their logs do not show whether a user signed up or was created. If a product's
 * server takes part, and nobody has ever chosen to let people in, the operator has to say whether the site is public.
 * @throws {ConfigError}
 */
export async function refuseUnmarkedBackend({ config, recorded }: Start, log: EventLog): Promise<void> {
  if (config.stated.includes('backendOnly') || recorded.has('backendOnly') || config.federation) return;
  if (await unlessDamaged(hasChosenAudience(log), false)) return;
  const hasKeys = config.serverKeys.length > 0 && (await log.tail()) !== undefined;
  if (hasKeys || (await beginsWithAny(log, ({ type }) => type === 'ExternalIdLinked')))
    throw new ConfigError(
      `STARLING_BACKEND_ONLY is not set, but this site has ${hasKeys ? 'a server key' : "a product's users"}, and its earlier release did not ` +
        'record that setting. If you ran it with --backend-only, pass that again. Otherwise, start it once with ' +
        'STARLING_BACKEND_ONLY=false. A members-only site stays members-only',
    );
}

async function hasChosenAudience(log: EventLog): Promise<boolean> {
  for (const stream of [creationStream, serverIdentityStream]) if ((await log.head(stream)) !== 'no-stream') return true;
  // The operator of a backend may have closed the registration, or made the site members-only, as a precaution.
  for await (const commits of log.read(registrationStream))
    if (commits.flatMap(({ events }) => events).some((event) => event.type === 'RegistrationModeChanged' && event.mode !== 'CLOSED'))
      return true;
  return false;
}
