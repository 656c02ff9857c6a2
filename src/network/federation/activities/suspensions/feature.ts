import type { Feature } from '../../../model/feature.ts';

export const federatedSuspensionsFeature: Feature = {
  state: {
    migrations: [
      {
        name: 'withdrawn suspensions',
        schema: 'starling',
        sql: 'create table if not exists starling.federation_withdrawn_suspensions (user_id uuid primary key, expires_at timestamptz not null)',
      },
    ],
    tables: [
      {
        name: 'starling.federation_withdrawn_suspensions',
        description: 'the long suspensions that were recently withdrawn from other servers',
        notInLogBecause: 'they only keep an activity from being repeated',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { waitMsMax: 7 * 24 * 3_600_000 } },
        onErasure: { skipBecause: 'it stores only ids' },
      },
    ],
  },
  export: { noneBecause: 'the data is short-lived' },
};
