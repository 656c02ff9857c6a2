import { bareEvent, defineEvent, isId, isText } from '../../../events/event-types.ts';
import { isOperatorField, operatorField } from '../../model/operator-flag.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import type { Handle } from '../../../platform/handle.ts';
import { isRecord } from '../../../platform/json.ts';
import { isImage } from '../../model/image.ts';
import type { Image } from '../../model/image.ts';

export type UserRegistered = {
  readonly type: 'UserRegistered';
  readonly handle: Handle;
  readonly name: string;
  readonly passwordHash: string;
};
/** What is absent stays as it was. */
export type ProfileChanged = { readonly type: 'ProfileChanged'; readonly name?: string; readonly bio?: string } & ProfileImages;
/** The pictures of a profile. Null takes one away. */
export type ProfileImages = { [Kind in (typeof profileImageKinds)[number]]?: Image | null };
export const profileImageKinds = ['avatar', 'header'] as const;
/** It ends the sessions that were open, as do the next three, but for one: `keptSession`, by the hash of its token. */
export type PasswordChanged = {
  readonly type: 'PasswordChanged';
  readonly passwordHash: string;
  readonly keptSession?: string;
} & OperatorFlag;
export type SessionsEnded = { readonly type: 'SessionsEnded' };
/** By an operator: nobody sees the user or what belongs to the user, until the account is restored. */
export type AccountSuspended = { readonly type: 'AccountSuspended' };
/** For good. The handle is never given again. */
export type AccountDeleted = { readonly type: 'AccountDeleted' } & OperatorFlag;
export type AccountRestored = { readonly type: 'AccountRestored' };
/** It replaces the one before. */
export type RecoveryCodeMade = { readonly type: 'RecoveryCodeMade'; readonly codeHash: string };
/** Or made void. */
export type RecoveryCodeUsed = { readonly type: 'RecoveryCodeUsed' };

export const accountEvents = {
  UserRegistered: defineEvent<UserRegistered, [Handle, string, string]>({
    version: 1,
    generation: 1,
    personal: ['name', 'passwordHash'],
    toFields: (event) => [event.handle, event.name, event.passwordHash],
    fits: ([handle, name, passwordHash, ...rest]) => isId(handle) && isText(name) && isText(passwordHash) && rest.length === 0,
    fromFields: ([handle, name, passwordHash]) => ({ type: 'UserRegistered', handle, name, passwordHash }),
  }),

  ProfileChanged: defineEvent<ProfileChanged, [string | null, string | null, ProfileImages?]>({
    version: 2,
    generation: 4,
    personal: ['name', 'bio', ...profileImageKinds],
    oldest: (event) => (profileImagesOf(event) ? { version: 2, generation: 4 } : { version: 1, generation: 2 }),
    toFields(event) {
      const [name, bio, changed] = [event.name ?? null, event.bio ?? null, profileImagesOf(event)];
      return changed ? [name, bio, changed] : [name, bio];
    },
    fits: ([name, bio, ...rest]) =>
      [name, bio].every((field) => field === null || isText(field)) && rest.length <= 1 && rest.every(areProfileImages),
    fromFields: ([name, bio, changed]) => ({
      type: 'ProfileChanged',
      ...(name !== null && { name }),
      ...(bio !== null && { bio }),
      ...changed,
    }),
    // Version 1 had no pictures.
    upcasters: { 1: (fields) => fields },
  }),

  PasswordChanged: defineEvent<PasswordChanged, [string, (true | string)?]>({
    version: 2,
    generation: 3,
    personal: ['passwordHash'],
    oldest: ({ byOperator, keptSession }) =>
      byOperator || keptSession !== undefined ? { version: 2, generation: 3 } : { version: 1, generation: 2 },
    // An operator keeps no session.
    toFields: (event) => [event.passwordHash, ...(event.keptSession === undefined ? operatorField(event) : ([event.keptSession] as const))],
    fits: ([passwordHash, ...rest]) => isText(passwordHash) && (isOperatorField(rest) || isSessionField(rest)),
    fromFields([passwordHash, by]) {
      const changed: PasswordChanged = { type: 'PasswordChanged', passwordHash };
      if (by === undefined) return changed;
      return by === true ? { ...changed, byOperator: by } : { ...changed, keptSession: by };
    },
    // Version 1 did not say whose doing it was.
    upcasters: { 1: (fields) => fields },
  }),

  RecoveryCodeMade: defineEvent<RecoveryCodeMade, [string]>({
    version: 1,
    generation: 4,
    personal: ['codeHash'],
    toFields: (event) => [event.codeHash],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([codeHash]) => ({ type: 'RecoveryCodeMade', codeHash }),
  }),
  RecoveryCodeUsed: bareEvent<RecoveryCodeUsed>('RecoveryCodeUsed', 4),

  SessionsEnded: bareEvent<SessionsEnded>('SessionsEnded', 3),
  AccountSuspended: bareEvent<AccountSuspended>('AccountSuspended', 3),
  AccountRestored: bareEvent<AccountRestored>('AccountRestored', 3),

  AccountDeleted: defineEvent<AccountDeleted, [true?]>({
    version: 1,
    generation: 3,
    personal: [],
    toFields: operatorField,
    fits: isOperatorField,
    fromFields: ([byOperator]) => ({ type: 'AccountDeleted', ...(byOperator && { byOperator }) }),
  }),
};

/** The pictures that change, to be spread over a row of the user; undefined if none does. */
export function profileImagesOf({ avatar, header }: ProfileImages): ProfileImages | undefined {
  if (avatar === undefined && header === undefined) return undefined;
  return { ...(avatar !== undefined && { avatar }), ...(header !== undefined && { header }) };
}

export function areProfileImages(value: unknown): value is ProfileImages {
  const fits = ([name, picture]: [string, unknown]) =>
    profileImageKinds.some((kind) => kind === name) && (picture === null || isImage(picture));
  return isRecord(value) && Object.entries(value).every(fits);
}

/** The hash of a token: SHA-256 in base64url. */
function isSessionField(fields: readonly unknown[]): boolean {
  return fields.length === 1 && typeof fields[0] === 'string' && /^[\w-]{43}$/.test(fields[0]);
}
