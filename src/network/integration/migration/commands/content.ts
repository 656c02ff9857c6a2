import { accept, defineCommand } from '../../../../actors/decider.ts';
import type { UserEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import { createRecord, type RecordsState } from '../../../content/records/commands.ts';
import { isCollectionName, isRecordKey, parseRecordId } from '../../../content/records/keys.ts';
import type { LockState } from '../../../graph/follow-requests/commands.ts';
import { isDataJson } from '../../../model/values/data.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { checkMigratedAccount, type MigrationState } from './state.ts';

/** The sender has read the stream up to `version`, and left out the fields that the user has changed. */
const migrateProfile = defineCommand('MigrateProfile', {
  rateLimit: 'unlimited',
  format: 9,
  fields: {
    version: field.integer,
    profile: field.record({
      name: field.nonEmptyText.optional(),
      bio: field.text.optional(),
      bot: field.boolean.optional(),
      data: field.matching(isDataJson).orNull().optional(),
    }),
    locked: field.boolean.optional(),
    joinedAt: field.integer.optional(),
  },
  fingerprint: ['version'],
  decide({ version, profile, locked, joinedAt }, state: MigrationState & LockState) {
    if (version !== state.profileVersion) return accept();
    const events: UserEvent[] = Object.keys(profile).length > 0 ? [{ type: 'ProfileChanged', ...profile }] : [];
    if (locked === !state.locked) events.push({ type: locked ? 'AccountLocked' : 'AccountUnlocked' });
    if (joinedAt !== undefined) events.push({ type: 'JoinDateSet', joinedAt });
    return events.length > 0 ? accept(...events, { type: 'RowMigrated' }) : accept();
  },
});

/** The read model ignores a repetition. */
const linkDeletedReply = defineCommand('LinkDeletedReply', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { postId: field.id(parsePostId), parentId: field.id(parsePostId), isRestricted: field.boolean },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, parentId, isRestricted }) => accept({ type: 'DeletedReplyLinked', postId, parentId, isRestricted }),
});

/** Creates, deletes or, with both `replaces` and `record`, replaces a record. */
const migrateRecord = defineCommand('MigrateRecord', {
  rateLimit: 'unlimited',
  format: 9,
  fields: {
    /** The row's key in the ledger. The record's own key is erased after a deletion, so the actor cannot remember that by it. */
    subject: field.text.where((subject) => /^[\da-f]{32}$/.test(subject)),
    collection: field.matching(isCollectionName),
    key: field.matching(isRecordKey),
    replaces: field.id(parseRecordId).optional(),
    record: field
      .record({
        recordId: field.id(parseRecordId),
        postId: field.id(parsePostId).optional(),
        data: field.matching(isDataJson).optional(),
        originalTime: field.integer,
      })
      .optional(),
  },
  isValid: ({ replaces, record }) => (replaces ?? record) !== undefined,
  fingerprint: ['subject'],
  conflictKey: () => 'records',
  decide({ subject, collection, key, replaces, record }, state: MigrationState & RecordsState) {
    if (replaces ? !state.migrated?.has(replaces) : state.migrated?.has(subject)) return accept();
    const events: UserEvent[] = replaces ? [{ type: 'RecordDeleted', recordId: replaces, collection, key }] : [];
    if (record === undefined) return accept(...events, { type: 'RowMigrated', subject });
    const decision = replaces ? accept() : createRecord.decide({ type: 'CreateRecord', collection, key, ...record }, state);
    if (!decision.accepted) return decision.rejection === 'record-exists' ? accept() : decision;
    return accept(...events, { type: 'RecordCreated', collection, key, ...record }, { type: 'RowMigrated', subject, isOwned: true });
  },
});

export const contentCommands = {
  initial: {},
  rejections: [],
  commands: [migrateProfile, linkDeletedReply, migrateRecord],
  handlers: {},
  guard: checkMigratedAccount,
} as const;
