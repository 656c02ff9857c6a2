import type { Feature } from '../../model/feature.ts';
import { emailErrors } from './errors.ts';
import { emailCommands } from './commands.ts';
import { emailEvents } from './events.ts';
import { unrecordedAddresses } from './outbox.ts';
import { addressesTable, addressOutbox, addressTrustColumn, emailAddresses } from './table.ts';
import { isBy } from '../../model/declarations/recovery.ts';

export const emailFeature: Feature<'email'> = {
  events: emailEvents,
  commands: [emailCommands],
  errors: emailErrors,
  tables: [emailAddresses],
  unrecordedRows: [unrecordedAddresses],
  state: {
    migrations: [addressesTable, addressTrustColumn, addressOutbox],
    tables: [
      {
        name: 'starling.addresses',
        description: 'changes of email addresses that are not in the event log yet',
        notInLogBecause: 'each row moves into the log within moments',
        backup: 'all',
        // A row with a revision is a change that was still in progress.
        onRecovery: (row, { time }) => (row['revision'] ? time === Infinity : isBy(row['trusted_since'], time)),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'by-feature',
        onErasure: 'rewrite',
      },
      {
        name: 'starling.refused_addresses',
        description: 'which email addresses the mail server has rejected',
        notInLogBecause: 'the next rejected email sets the mark again',
        backup: 'all',
        // The mark may concern a later address. The next rejection restores it.
        onRecovery: () => false,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    email: { events: typeof emailEvents; commands: [typeof emailCommands]; errors: typeof emailErrors };
  }
}
