import type { Feature } from '../../model/feature.ts';
import { mailErrors } from './errors.ts';
import type { Mail } from './mail.ts';
import { mailTables, linkIssuerColumns } from './tables.ts';
import { retryWait, type StateTable } from '../../model/declarations/state-table.ts';

export const mailsState: StateTable = {
  name: 'starling.mails',
  description: 'queued email',
  notInLogBecause: 'a rebuild must not send anything twice',
  backup: 'none',
  onAccountDeletion: { deleteBy: 'user_id' },
  expiry: { timestamp: 'expires_at' },
  timers: { due_at: retryWait },
  onErasure: 'rewrite',
};

export const mailFeature: Feature<'mail'> = {
  errors: mailErrors,
  state: {
    migrations: [mailTables, linkIssuerColumns],
    tables: [
      {
        name: 'starling.links',
        description: 'links that reset a password, or confirm or restore an email address',
        notInLogBecause: 'they are short-lived secrets that work once',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: 'rewrite',
        dependsOnPositions: true,
      },
      {
        name: 'starling.mail_counts',
        description: 'counters of sent email',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { waitMsMax: 3_600_000 } },
        onErasure: 'rewrite',
      },
      mailsState,
    ],
  },
  export: { noneBecause: 'it stores only queued email and single-use links' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    mail: { errors: typeof mailErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly mail: Mail;
  }
}
