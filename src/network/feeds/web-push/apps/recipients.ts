import { limits } from '../../../../config/limits.ts';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import { positionParameter, type Position } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import { findPostUpdateRecipients } from '../../notifications/post-updates.ts';

export interface AppPushPorts {
  readonly database: Queryable;
  readonly caughtUp: CaughtUp;
}

/** The possible recipients of notifications that only apps receive: follows, likes, reposts, edits and ended polls. */
export async function findAppRecipients(ports: AppPushPorts, logId: LogId, commits: readonly RecordedCommit[]) {
  const recipients: { user: UserId; place: string }[] = [];
  for (const { commit, events } of commits) {
    for (const [index, event] of events.entries()) {
      const position = { logId, commit, index };
      for (const user of await findRecipients(ports, event, position)) recipients.push({ user, place: positionParameter(position) });
    }
  }
  return recipients;
}

async function findRecipients({ database, caughtUp }: AppPushPorts, event: DomainEvent, position: Position): Promise<UserId[]> {
  if (event.type === 'UserFollowed') return [event.followeeId];
  if (event.type === 'PostLiked' || event.type === 'PostReposted') return [event.authorId];
  if (event.type !== 'PostEdited' && event.type !== 'PollEnded') return [];
  if (!(await caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, true))) throw new Error('the read model is behind');
  return findPostUpdateRecipients(database, event.postId, position);
}
