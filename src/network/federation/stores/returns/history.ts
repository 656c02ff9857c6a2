import type { DomainEvent } from '../../../../events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../events/ids.ts';
import type { ModerationDecided } from '../../../moderation/decisions/events.ts';
import type { FederatingServices } from '../../server/services.ts';

/** What the log still knows about a remote account, even after its erasure. */
export interface AccountHistory {
  readonly userId: UserId;
  uriHash?: string;
  hasHadKeys: boolean;
  deletion?: { readonly at: number; readonly byOperator: boolean };
  readonly blocked: Set<UserId>;
  /** The moderators' measures that were in force last, without those of a domain rule. The command line suspends without a decision. */
  readonly measures: Map<'LIMIT' | 'SUSPEND', ModerationDecided | null>;
  lastDecision?: ModerationDecided;
  hasBeenSuspended: boolean;
}

export async function readHistory({ systemStreams }: FederatingServices, userId: UserId): Promise<AccountHistory> {
  const history: AccountHistory = { userId, hasHadKeys: false, blocked: new Set(), measures: new Map(), hasBeenSuspended: false };
  for await (const commits of systemStreams.log.read(userStreamOf(userId)))
    for (const { events, time } of commits) {
      for (const event of events) apply(history, event, time);
      // Any other suspension follows its cause in the same commit.
      if (events[0]?.type === 'AccountSuspended') history.measures.set('SUSPEND', null);
      history.hasBeenSuspended ||= history.measures.has('SUSPEND');
    }
  return history;
}

function apply(history: AccountHistory, event: DomainEvent, time: number): void {
  if (event.type === 'RemoteActorChanged') {
    history.uriHash = event.uriHash;
    history.hasHadKeys ||= Boolean(event.actor?.keys.length);
  } else if (event.type === 'ModerationDecided') {
    history.lastDecision = event;
    for (const measure of event.measures) if (measure === 'LIMIT' || measure === 'SUSPEND') history.measures.set(measure, event);
  } else if (event.type === 'AccountUnlimited') history.measures.delete('LIMIT');
  else if (event.type === 'AccountRestored') history.measures.delete('SUSPEND');
  else if (event.type === 'UserBlocked') history.blocked.add(event.blockedId);
  else if (event.type === 'UserUnblocked') history.blocked.delete(event.blockedId);
  else if (event.type === 'AccountDeleted') history.deletion = { at: time, byOperator: event.byOperator === true };
}
