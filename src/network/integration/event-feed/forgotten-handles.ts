import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { nameIdOf, streamOwner, userStreamOf, type UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { normalizeHandle } from '../../../text/handles.ts';
import { readLoggedAccount, type LoggedAccount } from '../../identity/handles/from-log.ts';
import { findForgetters, type LookupPorts } from './lookups.ts';
import { readStreamAfter } from './user-commits.ts';

// A forgotten handle stays in the log until the next erasure, and forever if it is the account's key. The feed shows it as if it were erased.

/** Overlaps the round trips to a remote log. */
const concurrentReads = 32;

/** Returns the events of those commits that contain a forgotten handle, without it. */
export async function hideForgottenHandles(
  ports: LookupPorts,
  commits: readonly RecordedCommit[],
): Promise<Map<RecordedCommit, readonly DomainEvent[]>> {
  const hidden = new Map<RecordedCommit, readonly DomainEvent[]>();
  const byUser = Map.groupBy(
    commits.filter(({ events }) => events.some(mayHaveHandle)),
    ({ stream }) => streamOwner(stream)!,
  );
  if (byUser.size === 0) return hidden;
  const { log } = ports;
  const end = (await log.tail())?.position.commit ?? 0;
  const { checkpoint, userIds } = await findForgetters(ports, [...byUser.keys()]);

  async function hideFor([userId, own]: [UserId, RecordedCommit[]]): Promise<void> {
    const isAffected =
      userIds.has(userId) || (checkpoint < end && (await forgetsAfter(ports, userId, Math.max(checkpoint, own[0]!.commit))));
    const account = isAffected ? await readLoggedAccount(log, userId) : undefined;
    if (account === undefined) return;
    for (const commit of own) {
      const events = commit.events.map((event) => withoutForgotten(event, account, log.namespace));
      if (events.some((event, index) => event !== commit.events[index])) hidden.set(commit, events);
    }
  }
  const pending = [...byUser];
  while (pending.length > 0) await Promise.all(pending.splice(0, concurrentReads).map(hideFor));
  return hidden;
}

function mayHaveHandle(event: DomainEvent): boolean {
  if (event.type === 'ProfileChanged') return normalizeHandle(event.name ?? '') !== undefined;
  return event.type === 'UserRegistered' || event.type === 'HandleChanged';
}

async function forgetsAfter({ log }: LookupPorts, userId: UserId, commit: number): Promise<boolean> {
  for await (const batch of readStreamAfter(log, userStreamOf(userId), commit))
    if (batch.some(({ events }) => events.some(({ type }) => type === 'HandleForgotten'))) return true;
  return false;
}

function withoutForgotten(event: DomainEvent, account: LoggedAccount, namespace: string): DomainEvent {
  if (!mayHaveHandle(event)) return event;
  const fields = Object.entries(event).filter(([field, value]) => {
    // The current display name is public anyway, and a consumer's copy needs it.
    const mayBeHandle = field === 'handle' || field === 'former' || (field === 'name' && value !== account.name);
    const handle = mayBeHandle ? normalizeHandle(value as string) : undefined;
    return handle !== undefined && account.held.get(nameIdOf(handle as Handle, namespace))?.isForgotten;
  });
  return fields.length === 0 ? event : { ...event, ...Object.fromEntries(fields.map(([field]) => [field, ''])) };
}
