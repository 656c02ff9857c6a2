import { hadLeftThread, isHiddenReply } from '../../content/threads/rules.ts';
import { hasMutedWord } from '../../graph/filters/queries.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { doesFollow, isHidden, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import { canBeNotifiedOf } from '../../visibility/sql.ts';
import { isKnownSender } from './accepted-senders.ts';
import { groupsThreads, matchesFilter, type FilterSql } from './filter.ts';
import { moderationKinds } from './notification.ts';
import { ofPost } from './source.ts';
import { wasNotifiedAt } from './table.ts';
import { isReplacedByThread } from './of-threads.ts';

// The rules that concern several sources, as SQL conditions on the candidate `event`.

/** `is true` keeps the conditions in this order, and keeps them from becoming joins. */
export const isShown = (recipient: UserSql, filter: FilterSql): string =>
  `(${passesRulesOfActor(recipient, filter, isHidden(recipient, 'event.actor'))}
    and (event.post_id is null or ${ofPost(passesRulesOfPost(recipient, filter))})) is true`;

/** While a follow is pending, its request notifies instead. */
export const passesRulesOfActor = (recipient: UserSql, filter: FilterSql, isActorHidden: string): string =>
  `event.is_valid and ${matchesFilter(filter)} and not ${isActorHidden} and ${isInWantedList(recipient, filter)}
    and not (event.kind = 'FOLLOW' and ${hasRequested('event.actor', recipient)})`;

/**
 * A reply or quote that also mentions the recipient counts only as that, unless `THREAD` has taken its place. A new post's muted words are
 * left to its `FilterCheck`.
 */
const passesRulesOfPost = (recipient: UserSql, filter: FilterSql): string => `
  not (event.kind in ('REPLY', 'CONVERSATION') and ${groupsThreads(filter)} and ${isReplacedByThread(recipient)})
  and ${canBeNotifiedOf(recipient, 'post')}
  and not (event.kind = 'MENTION' and (${recipient} = post.author_id or ${wasNotifiedAt(recipient, 'event.place', groupsThreads(filter))}
    or (${recipient} = post.parent_author_id and (post.channel_id is null or not ${groupsThreads(filter)})) is true))
  and (event.kind in ('EDIT', 'POLL') or not ${hadLeftThread(recipient, 'post.id', 'event.place')})
  and (event.kind in ('LIKE', 'REPOST', 'RECORD', 'POST') or not ${hasMutedWord(recipient, 'post.id')})
  and not (event.kind in ('REPLY', 'CONVERSATION', 'MENTION') and ${isHiddenReply('post')})`;

/**
 * A limited account notifies only its own followers. With `strangersApart`, the actors whom the recipient neither follows nor has accepted
 * go to the list `STRANGERS`. Neither applies to updates of a post that the recipient chose, or to decisions of moderators and channels.
 */
function isInWantedList(recipient: UserSql, { includesOrdinary, includesStrangers }: FilterSql): string {
  return `case
    when event.kind in ('EDIT', 'POLL') then true
    when event.kind = any('{${moderationKinds.join()}}') or starts_with(event.kind, 'CHANNEL_') and event.kind <> 'CHANNEL_REQUEST'
      and (event.kind <> 'CHANNEL_INVITATION' or event.actor = ${recipient}) then ${includesOrdinary}
    when ${isLimited('event.actor')} then ${includesOrdinary} and ${doesFollow(recipient, 'event.actor')}
    when event.kind in ('POST', 'THREAD', 'CHANNEL_REQUEST') then ${includesOrdinary}
    when ${includesOrdinary} and not ${hasChosen(recipient, 'strangersApart')} then true
    when ${isKnownSender(recipient, 'event.actor')} then ${includesOrdinary}
    else ${includesStrangers} end`;
}
