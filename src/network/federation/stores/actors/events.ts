import { defineEvent, isText } from '../../../../events/event-types.ts';
import { field, type Typed } from '../../../../events/fields.ts';
import { isRecord } from '../../../../platform/json.ts';
import { isRemoteOrigin, type RemoteProfile } from '../../../model/values/remote.ts';
import type { ActorUpdate, RemoteActor } from './actor.ts';
import { repeat } from '../../../model/declarations/withdrawal.ts';

export type ActorDetails = Pick<RemoteActor, 'inbox' | 'sharedInbox' | 'followersUri' | 'featuredUri' | 'keys'> & {
  readonly shown: RemoteProfile;
  readonly lastUpdate?: ActorUpdate;
};

/** Whether the details have a field that version 1 of the event lacks. */
function needsGeneration6(actor: ActorDetails | undefined): boolean {
  if (actor === undefined) return false;
  return 'lastUpdate' in actor || ['indexable', 'hiddenFromVisitors', 'address', 'group'].some((name) => name in actor.shown);
}

const isActorUpdate = (value: unknown): value is ActorUpdate => isRecord(value) && Number.isFinite(value['receivedAt']);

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
  const { uri, locked, hiddenFromVisitors } = actor.shown;
  return { ...event, digest: '', actor: { ...actor, shown: { uri, url: uri, locked, ...(hiddenFromVisitors && { hiddenFromVisitors }) } } };
}

export const remoteActorEvents = {
  /** Follows the `UserRegistered` of a remote account, and precedes each `ProfileChanged` from its server. */
  RemoteActorChanged: defineEvent('RemoteActorChanged', {
    version: 2,
    generation: 6,
    fields: actorFields,
    oldest: ({ actor }) => (needsGeneration6(actor) ? { version: 2, generation: 6 } : { version: 1, generation: 5 }),
    upcasters: { 1: (fields) => fields },
    affects: ['cache', 'timelines'],
    ifUndone: repeat(),
    ifLost: 'harmless',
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
  /** The account's own server has suspended it, until the next `RemoteActorChanged`. `ApplyDomainMeasure` then suspends it here. */
  RemoteActorSuspended: defineEvent('RemoteActorSuspended', {
    generation: 6,
    fields: { lastUpdate: field.matching(isActorUpdate).optional() },
    affects: [],
    ifUndone: repeat(),
    ifLost: 'harmless',
  }),
};
