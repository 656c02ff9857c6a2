import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { AnyEvent, UndoRule } from '../../model/declarations/undo-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { keepEndedFollows } from './undo.ts';

export const migrationEvents = {
  /** Ends a commit whose other events do not show that a migration wrote them, rather than a user. */
  RowMigrated: defineEvent('RowMigrated', {
    generation: 7,
    fields: {
      /** A hash of what the commit is about: see `MigrationState`. It is absent for a profile. */
      subject: field.nonEmptyText.optional(),
      /** The commit created it, so a later row can end it. */
      isOwned: field.flag,
    },
    affects: [],
    ifUndone: ({ subject, isOwned }: AnyEvent): UndoRule => (subject && !isOwned ? keepEndedFollows : 'harmless'),
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
  /** Gives a reply that was deleted before a migration its place in the thread. It is in the stream of the first user who replied below it. */
  DeletedReplyLinked: defineEvent('DeletedReplyLinked', {
    generation: 7,
    fields: { postId: field.id(parsePostId), parentId: field.id(parsePostId), isRestricted: field.boolean },
    affects: [],
    ifUndone: 'harmless',
  }),
};
