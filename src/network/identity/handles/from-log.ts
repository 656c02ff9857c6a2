import type { EventLog } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { nameIdOf, userStreamOf, type UserId } from '../../../events/ids.ts';
import type { AccountKey, Handle } from '../../../platform/handle.ts';

// What `model/handle-holders.ts` reads from the read model, for callers that have only the log.

export interface LoggedAccount {
  readonly id: UserId;
  readonly key: AccountKey;
  readonly handle: Handle;
  /** Empty once the account is deleted. */
  readonly name: string;
  readonly hasExternalId: boolean;
  /** Every handle that it has had, by `nameIdOf`, with the commit in which it last took it. */
  readonly held: ReadonlyMap<UserId, { readonly commit: number; readonly isForgotten: boolean }>;
}

type Log = Pick<EventLog, 'read' | 'head'>;

/** These can be in a stream that has no account, and after the deletion of one. */
export const isClaimEvent = (type: EventType): boolean => type === 'HandleClaimed' || type === 'HandleClaimsVoided';

/** The handle that the event gives its account, unless that was erased. */
export function handleSetBy(event: DomainEvent): Handle | undefined {
  return event.type === 'UserRegistered' || event.type === 'HandleChanged' ? event.handle || undefined : undefined;
}

export async function readLoggedAccount(log: Log, id: UserId): Promise<LoggedAccount | undefined> {
  return (await readStream(log, id)).account;
}

/** Every account that has ever had the handle, the latest last. */
export async function readEveryHolder(log: Log & Pick<EventLog, 'namespace'>, handle: Handle): Promise<LoggedAccount[]> {
  const nameId = nameIdOf(handle, log.namespace);
  const { account, claimantIds } = await readStream(log, nameId);
  const claimants = await Promise.all([...claimantIds].filter((id) => id !== nameId).map((id) => readLoggedAccount(log, id)));
  return [account, ...claimants]
    .flatMap((each) => (each?.held.has(nameId) ? each : []))
    .toSorted((a, b) => a.held.get(nameId)!.commit - b.held.get(nameId)!.commit);
}

/** The account that the handle leads to. */
export async function readLoggedHolder(log: Log & Pick<EventLog, 'namespace'>, handle: Handle): Promise<LoggedAccount | undefined> {
  const holder = (await readEveryHolder(log, handle)).at(-1);
  return holder?.held.get(nameIdOf(handle, log.namespace))!.isForgotten ? undefined : holder;
}

async function readStream(log: Log, id: UserId): Promise<{ account: LoggedAccount | undefined; claimantIds: ReadonlySet<UserId> }> {
  const stream = userStreamOf(id);
  const claimantIds = new Set<UserId>();
  const held = new Map<UserId, { commit: number; isForgotten: boolean }>();
  let key: AccountKey | undefined;
  let handle: Handle | undefined;
  let [name, hasExternalId] = ['', false];
  // On JetStream, reading even an empty stream creates a consumer.
  for await (const commits of (await log.head(stream)) === 'no-stream' ? [] : log.read(stream))
    for (const { commit, events } of commits)
      for (const event of events) {
        handle = handleSetBy(event) ?? handle;
        if (event.type === 'UserRegistered') key = event.handle;
        if (event.type === 'UserRegistered') held.set(id, { commit, isForgotten: false });
        if (event.type === 'HandleChanged') held.set(event.nameId, { commit, isForgotten: false });
        if (event.type === 'HandleForgotten') held.set(event.nameId, { commit: held.get(event.nameId)?.commit ?? 0, isForgotten: true });
        if (event.type === 'HandleClaimed') claimantIds.add(event.userId);
        if (event.type === 'UserRegistered' || event.type === 'ProfileChanged') name = event.name ?? name;
        if (event.type === 'AccountDeleted') name = '';
        hasExternalId ||= event.type === 'ExternalIdLinked';
      }
  return { account: key && handle && { id, key, handle, name, hasExternalId, held }, claimantIds };
}
