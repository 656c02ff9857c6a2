import type { Feature } from '../../model/feature.ts';
import { channelCaseCommands } from './commands.ts';
import { channelCaseErrors } from './errors.ts';
import { refreshListing } from './listing.ts';
import { managerTerms } from './table.ts';
import { deletionNoticesTable } from './deletion-notices.ts';
import { keepRows } from '../../model/declarations/recovery.ts';

/** What staff do about channels. A channel is an account, so its reports, decisions and appeals are stored as those of a user are. */
export const channelCasesFeature: Feature<'channelCases'> = {
  commands: [channelCaseCommands],
  errors: channelCaseErrors,
  tables: [managerTerms],
  afterBatch: [refreshListing],
  state: {
    migrations: [deletionNoticesTable],
    tables: [
      {
        name: 'starling.channel_deletion_notices',
        description: 'notices to the members of channels that staff have deleted',
        notInLogBecause: 'the data is short-lived',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it contains only ids' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    channelCases: { commands: [typeof channelCaseCommands]; errors: typeof channelCaseErrors };
  }
}
