import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { rewindsStream, streamOwner, userIdOf } from '../../../events/ids.ts';
import { noPassword } from '../../../network/identity/accounts/login-methods.ts';
import { isChannelId } from '../../../network/model/values/channel.ts';
import { isClaimEvent } from '../../../network/identity/handles/from-log.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import type { Commits } from '../commits.ts';
import type { DamagedLog } from '../damaged-log.ts';
import { readRemains } from '../remains.ts';
import { lostEvent, standInHandle } from './placeholders.ts';
import type { Trace } from './traces.ts';

// Later events depend on some lost ones, such as a registration or a rename. A placeholder then holds the least that they need.

interface Evidence extends Pick<DamagedLog, 'remainsOf'> {
  readonly commits: Commits;
  readonly namespace: string;
  readonly traces: ReadonlyMap<number, Trace>;
}

export function withStandIns(placeholder: RecordedCommit, evidence: Evidence): RecordedCommit {
  const [first = lostEvent, ...rest] = findStandIns(placeholder, evidence);
  return { ...placeholder, events: [first, ...placeholder.events.slice(1).map((event, index) => rest[index] ?? event)] };
}

function findStandIns({ commit, stream, predecessor }: RecordedCommit, { commits, namespace, traces, remainsOf }: Evidence): DomainEvent[] {
  // The numeric ids of posts depend on the rewinds before them.
  if (stream === rewindsStream)
    return [
      commits.at(predecessor ?? 0)?.events[0].type === 'SiteRewound' ? { type: 'SiteResumed' } : { type: 'SiteRewound', cause: 'restore' },
    ];
  const owner = streamOwner(stream);
  const known = traces.get(commit)?.events ?? [];
  if (owner === undefined || predecessor !== null) return [...known];
  if (isChannelId(owner)) {
    const created = known[0] ?? { type: 'ChannelCreated', access: 'INVITATION', posting: 'MANAGERS' };
    return 'access' in created && created.access === 'OPEN' ? [created] : [created, { type: 'AccountLocked' }];
  }
  if (known.length > 0) return [...known];
  const remains = readRemains(remainsOf(commit));
  // A stream that begins with a claim never becomes an account.
  if (remains.types.some((type) => isClaimEvent(type as EventType))) return [];
  const legible = remains.handle as AccountKey | undefined;
  const handle = legible && userIdOf(legible, namespace) === owner ? legible : standInHandle(stream);
  return [{ type: 'UserRegistered', handle, name: handle, passwordHash: noPassword }];
}
