import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import type { Command } from '../../../../../src/actors/decider.ts';
import { generationOf } from '../../../../../src/events/codec.ts';
import { decider } from '../../../../../src/network/commands.ts';
import { eventTypes } from '../../../../../src/network/events.ts';
import type { ActorDetails } from '../../../../../src/network/federation/stores/actors/events.ts';
import { storeRemoteActor } from '../../../../support/federation/remote-account.ts';
import { ann, annRegistered, given, registerAnn } from '../../../../support/given.ts';

const store = storeRemoteActor('ann');
const update = storeRemoteActor('ann', { bio: 'New' });
const first = decider.decide(store, decider.initial(ann));
assert(first.accepted);
const stored = first.events;

test('creates a locked account', () => {
  expect(stored.map(({ type }) => type)).toEqual(['UserRegistered', 'AccountLocked', 'RemoteActorChanged', 'ProfileChanged']);
});

test('details are stored as event generation 5 unless they have a newer field', () => {
  const {
    inbox,
    sharedInbox,
    followersUri,
    featuredUri,
    keys,
    shown: { uri, url, locked },
  } = store.actor;
  const generationWith = (shown: object, others: object = {}) => {
    const actor = { inbox, sharedInbox, followersUri, featuredUri, keys, shown: { uri, url, locked, ...shown }, ...others } as ActorDetails;
    return generationOf({ type: 'RemoteActorChanged', uriHash: 'hash', digest: '', actor }, eventTypes);
  };
  expect(generationWith({})).toBe(5);
  expect(generationWith({}, { lastUpdate: { receivedAt: 1 } })).toBe(6);
  for (const name of ['indexable', 'hiddenFromVisitors', 'address', 'group']) expect(generationWith({ [name]: true })).toBe(6);
});

test('records a profile only if it has changed', () => {
  given(...stored)
    .when(store)
    .isAcceptedWithNothingToRecord();
  given(...stored)
    .when(update)
    .isAcceptedWith(expect.objectContaining({ type: 'RemoteActorChanged' }), { type: 'ProfileChanged', ...update.profile });
});

test('ignores the updates of a suspended account', () =>
  given(...stored, { type: 'AccountSuspended' })
    .when(update)
    .isAcceptedWithNothingToRecord());

const suspend = { ...storeRemoteActor('ann'), isSuspended: true } as const;
const applyRules = { type: 'ApplyDomainMeasure', measure: 'none', byOperator: true } as const;
const suspendedAtHome = [
  { type: 'RemoteActorSuspended' },
  { type: 'DomainMeasureApplied', measure: 'suspend' },
  { type: 'AccountSuspended' },
] as const;

test("a suspension by the account's own server keeps the profile, and outlasts the domain's rules", () => {
  const [flagged, ...measure] = suspendedAtHome;
  given(...stored)
    .when(suspend)
    .isAcceptedWith(flagged);
  given(...stored, flagged)
    .when(applyRules)
    .isAcceptedWith(...measure);
  given(...stored, ...suspendedAtHome)
    .when(applyRules)
    .isAcceptedWithNothingToRecord();
});

test("the end of that suspension does not lift a moderator's", () => {
  const changes = stored.slice(2);
  given(...stored, ...suspendedAtHome)
    .when(store)
    .isAcceptedWith(...changes);
  given(...stored, ...suspendedAtHome, ...changes)
    .when(applyRules)
    .isAcceptedWith({ type: 'AccountRestored' }, { type: 'DomainMeasureApplied', measure: 'none' });
  given(...stored, { type: 'AccountSuspended' }, suspendedAtHome[0], ...changes)
    .when(applyRules)
    .isAcceptedWithNothingToRecord();
});

test('does not bring back a deleted account', () =>
  given(...stored, { type: 'AccountDeleted' })
    .when(store)
    .isRejectedWith('user-not-found'));

test('never gives a handle to another URI', () => {
  const namesake = storeRemoteActor('ann', { uri: 'https://remote.example/users/2' });
  for (const past of [stored, [...stored, { type: 'AccountDeleted' } as const], [annRegistered]])
    given(...past)
      .when(namesake)
      .isRejectedWith('handle-taken');
});

test('local and remote handles cannot be registered as each other', () => {
  expect(decider.definitions.get('StoreRemoteActor')!.parse({ ...store, handle: 'ann' })).toBeUndefined();
  expect(decider.definitions.get('RegisterUser')!.parse({ ...registerAnn, handle: store.handle })).toBeUndefined();
});

test.for([
  'ChangePassword',
  'ResetWaysIn',
  'MakeRecoveryCode',
  'RecoverAccount',
  'RecordResetLink',
  'RecordEmailAddress',
  'AddPasskey',
  'LinkIdentity',
  'LinkExternalId',
  'SetRole',
])('a remote account rejects %s, even from an operator', (type) =>
  given(...stored)
    .when({ type, byOperator: true } as Command)
    .isRejectedWith('remote-account'),
);
