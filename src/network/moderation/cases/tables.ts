import type { StateTableSql } from '../../../projections/migrate.ts';
import { readModelTable } from '../../model/table.ts';
import { byCommandLine } from './events.ts';
import { limitations } from './limited.ts';
import { record } from './record.ts';

const moderators = readModelTable({
  name: 'moderators',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { RoleGiven: (_, { user }) => ({ user_id: user }) },
  removedBy: {
    RoleTaken: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Limits and suspensions that have an end, until it has come. */
const terms = readModelTable({
  name: 'terms',
  columns: {
    user_id: 'uuid not null',
    measure: 'text not null',
    place: 'bigint not null',
    decision_id: 'text not null',
    // Milliseconds since the epoch.
    until: 'bigint not null',
  },
  key: ['user_id', 'measure'],
  addedBy: {
    ModerationDecided: ({ decisionId, measures, until }, { user }) =>
      measures
        .filter((measure) => until !== null && (measure === 'LIMIT' || measure === 'SUSPEND'))
        .map((measure) => ({ user_id: user, measure, decision_id: decisionId, until })),
  },
  removedBy: {
    ModerationDecided: ({ measures }, { user }) => measures.map((measure) => ({ user_id: user, measure })),
    AccountUnlimited: (_, { user }) => ({ user_id: user, measure: 'LIMIT' }),
    AccountRestored: (_, { user }) => ({ user_id: user, measure: 'SUSPEND' }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Appeals that wait for an answer. Their words stand in the record, at the same place. */
const openAppeals = readModelTable({
  name: 'open_appeals',
  columns: { user_id: 'uuid not null', decision_id: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'decision_id'],
  addedBy: { AppealMade: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }) },
  removedBy: {
    AppealAnswered: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }),
    AccountRestored: (_, { user }) => ({ user_id: user, decision_id: byCommandLine }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Where the log has each name, bio and profile picture, so that a profile can be shown as it was reported. It holds no text. */
const profileChanges = readModelTable({
  name: 'profile_changes',
  columns: { user_id: 'uuid not null', field: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'field', 'place'],
  addedBy: {
    ProfileChanged: (event, { user }) =>
      (['name', 'bio', 'avatar', 'header'] as const)
        .filter((field) => event[field] !== undefined)
        .map((field) => ({ user_id: user, field })),
  },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'a report may need the profile as it was' },
});

export const moderationTables = [moderators, limitations, terms, openAppeals, profileChanges, record];

/** Up to where people have read what they are told; passes of the suspended; who looks at which case. Backups have the first alone. */
export const keptModerationTables: StateTableSql = {
  name: 'moderation',
  schema: 'starling',
  sql: `
    create table if not exists starling.standing_marks (user_id uuid primary key, place bigint not null);
    create table if not exists starling.passes (user_id uuid primary key, hash text not null unique, place bigint not null, until timestamptz not null);
    create table if not exists starling.case_looks (user_id uuid primary key, about uuid not null, until timestamptz not null)`,
};
