import { createHash } from 'node:crypto';
import type { Attempt } from '../../../gateway/attempts/attempt-limits.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';

/** The counter names are hashed into stored keys, so renaming one resets its counts. */
const perHourMax = {
  'resets of user': limits.mailsPerAccountMax,
  'confirmations of user': limits.mailsPerAccountMax,
  'security notices of user': limits.mailsPerAccountMax,
  'confirmations to address': limits.mailsPerClientMax,
  'language changes of user': limits.mailLanguageChangesMax,
  'requests of client': limits.mailsPerClientMax,
};

/** Counts an email against a cluster-wide hourly limit. The window starts with its first email. */
export async function consumeMailQuota(
  { database, namespace }: Pick<GatewayServices, 'database' | 'namespace'>,
  counter: keyof typeof perHourMax,
  subject: string,
): Promise<Attempt> {
  const [counted] = await database.query<{ count: number; leftMs: number }>({
    text: `insert into starling.mail_counts as counts values ($1, 1, now() + interval '1 hour') on conflict (key) do update set
        count = case when counts.expires_at > now() then counts.count + 1 else 1 end,
        expires_at = case when counts.expires_at > now() then counts.expires_at else excluded.expires_at end
      returning count, ceil(extract(epoch from expires_at - now()) * 1000)::float8 as "leftMs"`,
    values: [createHash('sha256').update([namespace, counter, subject].join('\n')).digest()],
  });
  return counted!.count <= perHourMax[counter] ? { allowed: true } : { allowed: false, retryAfterMs: counted!.leftMs };
}
