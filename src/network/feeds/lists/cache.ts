import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { AccountDeletions } from '../timelines/hydration/deletions.ts';
import { RowCache } from '../timelines/hydration/row-cache.ts';
import type { Relations } from '../timelines/memory/relations.ts';
import type { ListId, ReplyPolicy } from './events.ts';
import { findMemberIds, findOwnedLists, type OwnedLists } from './queries.ts';

export interface CachedList {
  readonly replyPolicy: ReplyPolicy;
  /** User numbers in the timeline index. The owner may no longer follow some of these users. */
  readonly members: ReadonlySet<number>;
}

/**
 * An unfollow changes any number of the owner's lists without naming them. The key therefore ends with `OwnedLists.readAt`, so that
 * invalidating the owner's row also makes the outdated members of all those lists unreachable.
 */
type MembersKey = `${UserId} ${ListId} ${string}`;

const ownersBytesMax = 2 * 1024 ** 2;
const membersBytesMax = 6 * 1024 ** 2;

/** An upper estimate for one entry of a `Set`. */
const bytesPerMember = 40;

/** The part of the hydration cache that lets the timeline index serve list timelines. It holds only lists that were read recently. */
export class ListCache {
  readonly #owners: RowCache<UserId, OwnedLists>;
  readonly #members: RowCache<MembersKey, ReadonlySet<number>>;

  constructor(database: Queryable, relations: Relations, deletions: AccountDeletions) {
    this.#owners = new RowCache((owners) => findOwnedLists(database, owners), deletions, ownersBytesMax);
    this.#members = new RowCache(
      (keys) => readMemberNumbers(database, relations, keys),
      deletions,
      membersBytesMax,
      (members) => bytesPerMember * members!.size,
    );
  }

  async ownedBy(owner: UserId): Promise<OwnedLists> {
    return (await this.#owners.get(owner))!;
  }

  async get(owner: UserId, id: ListId): Promise<CachedList | undefined> {
    const { lists, readAt } = await this.ownedBy(owner);
    const list = lists.find((each) => each.id === id);
    return list && { replyPolicy: list.replyPolicy, members: (await this.#members.get(`${owner} ${id} ${readAt}`))! };
  }

  apply(event: DomainEvent, user: UserId): void {
    if ('listId' in event || event.type === 'UserUnfollowed' || event.type === 'UserBlocked') this.#owners.invalidate(user);
  }
}

async function readMemberNumbers(
  db: Queryable,
  relations: Relations,
  keys: readonly MembersKey[],
): Promise<Map<MembersKey, ReadonlySet<number>>> {
  const lists = keys.map((key) => key.split(' ') as [UserId, ListId]).map(([owner, id]) => ({ owner, id }));
  const members = await findMemberIds(db, lists);
  return new Map(keys.map((key, index) => [key, new Set(members[index]!.map((id) => relations.numberOf(id)))]));
}
