import { defineEvent, isText } from '../../../events/event-types.ts';
import { field, type Typed } from '../../../events/fields.ts';
import { isRecord } from '../../../platform/json.ts';
import { isRemoteOrigin, type RemoteProfile } from '../../model/remote.ts';
import type { RemoteActor } from './actor.ts';

export type ActorDetails = Pick<RemoteActor, 'inbox' | 'sharedInbox' | 'followersUri' | 'featuredUri' | 'keys'> & {
  readonly shown: RemoteProfile;
};

export function isActorDetails(value: unknown): value is ActorDetails {
  return isRecord(value) && isRemoteOrigin(value['shown']) && isText(value['inbox']) && Array.isArray(value['keys']);
}

const actorFields = {
  /** Binds the handle to one URI, even after the account is erased. */
  uriHash: field.nonEmptyText,
  /** A hash of the details and the profile, to recognize a document that changes nothing. */
  digest: field.text.personal(),
  /** Absent once the account is erased. */
  actor: field.matching(isActorDetails).optional().personal(),
};

export type RemoteActorChanged = Typed<'RemoteActorChanged', typeof actorFields>;

const actorKey = () => 'remote actor';

/** A recovery to an earlier point makes a former version the current one, and the account must still be reachable then. */
function keepOnlyAddresses({ actor, ...event }: RemoteActorChanged): RemoteActorChanged {
  if (actor === undefined) return event;
  const { uri, locked } = actor.shown;
  return { ...event, digest: '', actor: { ...actor, shown: { uri, url: uri, locked } } };
}

export const remoteActorEvents = {
  /** Follows the `UserRegistered` of a remote account, and precedes each `ProfileChanged` from its server. */
  RemoteActorChanged: defineEvent('RemoteActorChanged', {
    generation: 5,
    fields: actorFields,
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: {
      ends: actorKey,
      rules: [
        {
          fields: ['digest', 'actor'],
          until: actorKey,
          repair: { noneBecause: 'a former version keeps its addresses and keys, and the next fetch restores the rest' },
          redact: keepOnlyAddresses,
        },
        { fields: ['digest', 'actor'] },
      ],
    },
  }),
};
