import type { AnyEvent, Restriction } from '../../model/declarations/undo-rule.ts';
import { subjectOf } from './commands/state.ts';

/** A deleted row may stand for a removed follower, although the log records it as an unfollow. A later row can begin the follow again. */
export const keepEndedFollows: Restriction = {
  describe: ({ type }) => (type === 'UserUnfollowed' ? { noun: 'ended follow' } : undefined),
  eventsPerCommit: 2,
  carryOver(undone, kept) {
    const followees = new Set<unknown>();
    for (const { type, followeeId } of kept) {
      if (type === 'UserFollowed') followees.add(followeeId);
      if (type === 'UserUnfollowed') followees.delete(followeeId);
    }
    const bySubject = new Map(undone.map((event) => [event['subject'], event]));
    return [...followees].flatMap((followeeId): AnyEvent[] => {
      const migrated = bySubject.get(subjectOf('follow', followeeId as string));
      return migrated ? [{ type: 'UserUnfollowed', followeeId }, migrated] : [];
    });
  },
};
