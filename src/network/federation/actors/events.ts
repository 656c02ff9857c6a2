import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { isRecord } from '../../../platform/json.ts';
import { isRemoteOrigin, type RemoteProfile } from '../../model/remote.ts';
import type { RemoteActor } from './actor.ts';

export type ActorDetails = Pick<RemoteActor, 'inbox' | 'sharedInbox' | 'followersUri' | 'featuredUri' | 'keys'> & {
  readonly shown: RemoteProfile;
};

/** Follows the `UserRegistered` of a remote account, and precedes each `ProfileChanged` from its server. */
export type RemoteActorChanged = {
  readonly type: 'RemoteActorChanged';
  /** Binds the handle to one URI, even after the account is erased. */
  readonly uriHash: string;
  /** A hash of the details and the profile, to recognize a document that changes nothing. */
  readonly digest: string;
  /** Absent once the account is erased. */
  readonly actor?: ActorDetails;
};

export function isActorDetails(value: unknown): value is ActorDetails {
  return isRecord(value) && isRemoteOrigin(value['shown']) && isText(value['inbox']) && Array.isArray(value['keys']);
}

const actorKey = () => 'remote actor';

/** A recovery to an earlier point makes a former version the current one, and the account must still be reachable then. */
function keepOnlyAddresses({ actor, ...event }: RemoteActorChanged): RemoteActorChanged {
  if (actor === undefined) return event;
  const { uri, locked } = actor.shown;
  return { ...event, digest: '', actor: { ...actor, shown: { uri, url: uri, locked } } };
}

export const remoteActorEvents = {
  RemoteActorChanged: defineEvent<RemoteActorChanged, [string, string, ActorDetails | null]>({
    version: 1,
    generation: 5,
    personal: ['digest', 'actor'],
    redaction: {
      ends: actorKey,
      rules: [{ fields: ['digest', 'actor'], until: actorKey, redact: keepOnlyAddresses }, { fields: ['digest', 'actor'] }],
    },
    toFields: ({ uriHash, digest, actor = null }) => [uriHash, digest, actor],
    fits: ([uriHash, digest, actor, ...rest]) =>
      isId(uriHash) && isText(digest) && (actor === null || isActorDetails(actor)) && rest.length === 0,
    fromFields: ([uriHash, digest, actor]) => ({ type: 'RemoteActorChanged', uriHash, digest, ...(actor && { actor }) }),
  }),
};
