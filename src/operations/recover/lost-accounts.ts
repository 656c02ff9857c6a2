import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { streamOwner, type StreamName, type UserId } from '../../events/ids.ts';
import { noPassword } from '../../network/identity/accounts/login-methods.ts';
import type { AccountKey } from '../../platform/handle.ts';
import { isRemoteHandle } from '../../text/addresses.ts';
import { handleSetBy } from '../../network/identity/handles/from-log.ts';

// Other servers know an account by its handle. Whoever registered the handle of an account that a recovery omits would inherit its approved
// follows and its conversations there, so the recovered log keeps an empty account in its place.

export interface LostAccount {
  readonly stream: StreamName;
  readonly key: AccountKey;
  /** The events of each commit that changed or forgot one of its handles. The first is that of its registration, and may be empty. */
  readonly handleEvents: DomainEvent[][];
  /** It lets the product find its user again. */
  externalId?: string;
  isDeleted?: true;
}

export class LostAccounts {
  readonly #remote = new Set<UserId>();
  readonly #keptExternalIds = new Set<string>();
  readonly #lost = new Map<UserId, LostAccount>();
  readonly #knownElsewhere = new Set<LostAccount>();

  /** Takes each commit up to the recovery point. */
  keep({ stream, events }: RecordedCommit): void {
    for (const event of events) {
      if (event.type === 'UserRegistered' && isRemoteHandle(event.handle)) this.#remote.add(streamOwner(stream)!);
      if (event.type === 'ExternalIdLinked') this.#keptExternalIds.add(event.externalId);
    }
  }

  /** Takes each later commit. */
  omit({ stream, events }: RecordedCommit): void {
    const owner = streamOwner(stream);
    if (owner === undefined) return;
    for (const event of events) {
      if (event.type === 'UserRegistered' && isRemoteHandle(event.handle)) this.#remote.add(owner);
      else if (event.type === 'UserRegistered') this.#lost.set(owner, { stream, key: event.handle, handleEvents: [] });
      const account = this.#lost.get(owner);
      if (account && event.type === 'AccountDeleted') account.isDeleted = true;
      if (account && event.type === 'ExternalIdLinked' && !this.#keptExternalIds.has(event.externalId))
        account.externalId = event.externalId;
      if (event.type === 'UserFollowed') this.#noteContact([owner, event.followeeId]);
      if (event.type === 'MessageSent') this.#noteContact([owner, ...event.to]);
      // A placeholder does not name the other user, who may have been any of the remote ones.
      const isErasedContact = event.type === 'EventErased' && ['UserFollowed', 'MessageSent'].includes(event.erasedType);
      if (account && isErasedContact && this.#remote.size > 0) this.#knownElsewhere.add(account);
    }
    const handleEvents = events.filter(({ type }) => type === 'HandleChanged' || type === 'HandleForgotten');
    if (handleEvents.length > 0 || events[0].type === 'UserRegistered') this.#lost.get(owner)?.handleEvents.push(handleEvents);
  }

  knownElsewhere(): LostAccount[] {
    return [...this.#knownElsewhere];
  }

  #noteContact(users: readonly UserId[]): void {
    if (!users.some((user) => this.#remote.has(user))) return;
    for (const account of users.flatMap((user) => this.#lost.get(user) ?? [])) this.#knownElsewhere.add(account);
  }
}

/** The events of each commit of the empty account. */
export function reserveHandle({ key, handleEvents, externalId, isDeleted }: LostAccount): DomainEvent[][] {
  const name = handleEvents.flat().map(handleSetBy).findLast(Boolean) ?? key;
  const [first = [], ...later] = handleEvents;
  const registered: DomainEvent[] = [{ type: 'UserRegistered', handle: key, name, passwordHash: noPassword }, ...first];
  if (externalId && !isDeleted) registered.push({ type: 'ExternalIdLinked', externalId });
  return [registered, ...later.map((events) => [...events]), ...(isDeleted ? [[{ type: 'AccountDeleted' } as const]] : [])];
}
