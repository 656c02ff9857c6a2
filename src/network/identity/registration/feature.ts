import type { Feature } from '../../model/feature.ts';
import { admissionCommands } from './commands.ts';
import { registrationErrors } from './errors.ts';
import { admissionEvents, registrationEvents } from './events.ts';
import { invitationEvents, invitationStreamOf } from './invitations/events.ts';
import { unrecordedInvitations } from './invitations/outbox.ts';
import { invitationTables } from './invitations/tables.ts';
import { registrationTables, originColumns, applicationOrder, invitationChannels } from './tables.ts';
import { keepIfCreatedBy, isBy } from '../../model/declarations/recovery.ts';
import { recordedMode, type RegistrationModeStore } from './mode-store.ts';
import type { FirstChannels } from './first-channels.ts';

/** A refused application is kept only so that its applicant can see the refusal at login. */
const clearRefusedNames = `update starling.applications set name = '', command = command || '{"name": ""}' where state = 'refused' and name <> ''`;

export const registrationFeature: Feature<'registration'> = {
  events: { ...admissionEvents, ...registrationEvents, ...invitationEvents },
  commands: [admissionCommands],
  errors: registrationErrors,
  tables: invitationTables,
  unrecordedRows: [unrecordedInvitations],
  state: {
    migrations: [registrationTables, originColumns, applicationOrder, invitationChannels],
    tables: [
      {
        name: 'starling.invitations',
        description: 'changes of invitations that are not in the event log yet',
        notInLogBecause: 'each row moves into the log within moments',
        backup: 'all',
        onRecovery: keepIfCreatedBy('created_at'),
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        onErasure: 'rewrite',
      },
      {
        name: 'starling.applications',
        description: 'applications for an account',
        notInLogBecause: 'applicants have no account yet, and anonymous requests must not fill the log',
        backup: 'all',
        onRecovery: (row, { time }) => isBy(row['created_at'], time) && row['state'] !== 'approved',
        onAccountDeletion: 'keep',
        expiry: { epochMs: 'expires_at' },
        onErasure: { rewriteAfter: (database) => database.query({ text: clearRefusedNames }) },
      },
    ],
  },
  jobs: () => import('./jobs.ts'),
  settings: [recordedMode],
  systemStreamOf: (event) => 'invitationId' in event && invitationStreamOf(event.invitationId),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    registration: {
      events: typeof admissionEvents & typeof registrationEvents & typeof invitationEvents;
      commands: [typeof admissionCommands];
      errors: typeof registrationErrors;
    };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly registrationMode: RegistrationModeStore;
    readonly firstChannels: FirstChannels;
  }
}
