import { hash } from 'node:crypto';
import { clientSubnet } from '../../../gateway/attempts/client-network.ts';
import type { GatewayContext } from '../../../gateway/context.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/**
 * State between the steps of a login, which may reach different gateways. Excluded from backups, because a restore must not make used
 * challenges valid again.
 */
export const challengesTable: StateTableSql = {
  name: 'challenges',
  schema: 'starling',
  sql: `
  create table if not exists starling.challenges (
    -- key hashes the kind and the secret. asker hashes the user id or IP address whose quota is charged.
    key bytea primary key,
    asker bytea not null,
    expires_at timestamptz not null,
    content text not null
  );
  create index if not exists challenges_by_asker on starling.challenges (asker);
  create index if not exists challenges_by_expiry on starling.challenges (expires_at)`,
};

/** Creates a store of single-use secrets. A secret is valid only for the `kind` that issued it. */
export function createChallengeStore<Content extends object>(kind: string, ttlMs: number = limits.challengeMs) {
  const hashSecret = (secret: string) => hash('sha256', `${kind} ${secret}`, 'buffer');
  const readWith =
    (text: string) =>
    async ({ services }: GatewayContext, secret: string): Promise<Content | undefined> => {
      const [row] = await services.database.query<{ content: string }>({ text, values: [hashSecret(secret)] });
      return row && (JSON.parse(row.content) as Content);
    };

  return {
    /**
     * Returns the secret.
     * @throws RATE_LIMITED
     */
    async create(context: GatewayContext, content: Content): Promise<string> {
      const secret = newSecret(context);
      const { client, max } = selectQuota(context, kind);
      const clientHash = hash('sha256', client, 'buffer');
      const inserted = await context.services.database.query({
        text: `with swept as (delete from starling.challenges where key in (
            select key from starling.challenges where expires_at <= now() for update skip locked))
          insert into starling.challenges select $1, $2, now() + interval '${ttlMs} milliseconds', $3
          where (select count(*) from starling.challenges where asker = $2 and expires_at > now()) < ${max}
          returning 1`,
        values: [hashSecret(secret), clientHash, JSON.stringify(content)],
      });
      if (inserted.length === 0) throw apiError('RATE_LIMITED', undefined, { retryAfterMs: limits.challengeMs });
      return secret;
    },
    /** Consumes a challenge atomically: only one concurrent caller receives it. */
    consume: readWith('delete from starling.challenges where key = $1 and expires_at > now() returning content'),
    peek: readWith('select content from starling.challenges where key = $1 and expires_at > now()'),
  };
}

const countByOperation = new WeakMap<GatewayContext, number>();

/**
 * Logged-in users have their own quota, which others at the same IP address cannot exhaust.
 * @throws RATE_LIMITED
 */
function selectQuota(context: GatewayContext, kind: string): { readonly client: string; readonly max: number } {
  if (context.viewerId !== null) return { client: context.viewerId, max: limits.challengesPerUserMax };
  const count = (countByOperation.get(context) ?? 0) + 1;
  countByOperation.set(context, count);
  if (count > limits.challengesPerOperationMax)
    throw apiError('RATE_LIMITED', `One operation can begin at most ${limits.challengesPerOperationMax} logins.`, { retryAfterMs });
  return { client: `${kind} ${clientSubnet(context.clientInfo.address)}`, max: limits.challengesPerAddressMax };
}

export function newSecret({ services }: GatewayContext): string {
  return Buffer.from(services.random.bytes(32)).toString('base64url');
}
