import { defineEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { removedRows } from '../../../model/declarations/loss-rule.ts';
import { repeat } from '../../../model/declarations/withdrawal.ts';

// An export can lack something by mistake, so a deleted row only hides what it names: it removes a post, and suspends a user or a channel.
//
//   DeletionDeferred ──▶ PostRestored, AccountRestored or DeletionCanceled
//                    └─▶ PostPurged or AccountDeleted, after `removalUndoMs`

export const deletionEvents = {
  /** Follows the removal or suspension in the same commit, unless that was in force already. A recovery undoes the whole commit. */
  DeletionDeferred: defineEvent('DeletionDeferred', {
    generation: 9,
    fields: {
      /** Only a row with a later `updatedAt` cancels the deletion. */
      asOf: field.integer,
      /** Absent if the stream's user or channel is deleted. */
      postId: field.id(parsePostId).optional(),
      /** The account was suspended, or a manager had removed the post. Canceling the deletion does not undo that. */
      wasHidden: field.flag,
    },
    affects: [],
    ifUndone: 'harmless',
  }),
  /** For an account that stays suspended for another reason. */
  DeletionCanceled: defineEvent('DeletionCanceled', {
    generation: 9,
    fields: {},
    affects: [],
    ifUndone: { ...repeat(), outlastsImport: true },
    // The same query finds a lost `AccountRestored`. The account then stays suspended, but is not deleted.
    ifLost: { recreate: [removedRows('deferred_deletions', 'id as owner', 'id = owner_id')] },
  }),
};
