import { defineEvent, isText } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { isOperatorField, operatorField, type OperatorFlag } from '../../model/values/operator-flag.ts';
import { isRecord } from '../../../platform/json.ts';
import { hasValidDetails, profileDetailsOf, type ProfileDetails } from './profile-details.ts';
import { eraseImage, isImage, isErasedImage, type Image } from '../../model/values/image.ts';
import { wholeStream, type RedactionRule } from '../../../events/redaction-rules.ts';
import { parseAccountKey } from '../../../events/ids.ts';
import { inChannel } from '../../model/declarations/undo-rule.ts';
import { keepChannelStanding, keepDeleted, keepLoggedOut, keepLoginChange, keepStanding } from './recovery.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';

/** Omitted fields are unchanged. */
export type ProfileChanged = { readonly type: 'ProfileChanged'; readonly name?: string; readonly bio?: string } & ProfileImages &
  ProfileDetails;
/** Null removes the image. */
export type ProfileImages = { [Kind in (typeof profileImageKinds)[number]]?: Image | null };
export const profileImageKinds = ['avatar', 'header'] as const;
/** Ends all of the user's sessions except `keptSession` (a token hash). */
export type PasswordChanged = {
  readonly type: 'PasswordChanged';
  readonly passwordHash: string;
  readonly keptSession?: string;
} & OperatorFlag;
/** Permanent. The handle stays reserved. */
export type AccountDeleted = { readonly type: 'AccountDeleted' } & OperatorFlag;

/** The parts of a profile that contain the user's own words or images. */
export const profileParts = ['name', 'bio', ...profileImageKinds, 'fields'] as const;

const erasableParts = [...profileParts, 'data'] as const;

const passwordKey = () => 'password';
const recoveryCodeKey = () => 'recovery code';
const profileKey = (part: (typeof erasableParts)[number]) => `profile ${part}`;

const passwordRule = {
  fields: ['passwordHash'],
  until: passwordKey,
  repair: ({ passwordHash }: { readonly passwordHash: string }) => passwordHash === '' && 'password',
} as const;

/** The recovery fills in the handle as the name, because not every event contains it. */
const repairName = ({ name }: { readonly name?: string }) => name === '' && { type: 'ProfileChanged', name };

/** An erased field stays present, because `profile_changes` records which fields each event changed. */
const profileRules = erasableParts.map((part): RedactionRule<ProfileChanged> => ({
  fields: [part],
  until: () => profileKey(part),
  repair: (event) => {
    if (part === 'name') return repairName(event);
    const image = part === 'avatar' || part === 'header' ? event[part] : undefined;
    return !!image && isErasedImage(image) && { type: 'ProfileChanged', [part]: null };
  },
  redact(event) {
    if (part === 'data') return event.data ? { ...event, data: null } : event;
    if (part === 'fields') return event.fields?.length ? { ...event, fields: [] } : event;
    const value = event[part];
    return value ? { ...event, [part]: typeof value === 'string' ? '' : eraseImage(value) } : event;
  },
}));

export const accountEvents = {
  UserRegistered: defineEvent('UserRegistered', {
    generation: 1,
    fields: { handle: field.id(parseAccountKey), name: field.text.personal(), passwordHash: field.text.personal() },
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: {
      rules: [{ fields: ['name'], until: () => profileKey('name'), repair: repairName }, passwordRule],
    },
  }),

  ProfileChanged: defineEvent<ProfileChanged, [string | null, string | null, ProfileImages?, ProfileDetails?]>({
    version: 4,
    generation: 6,
    personal: erasableParts,
    affects: ['cache', 'timelines'],
    ifUndone: repeat('profile change'),
    ifLost: {
      recreate: [
        addedRows(
          'users',
          `id as owner, name, bio, avatar::jsonb, header::jsonb, coalesce(profile_fields, '[]')::jsonb as fields, bot, user_data as data`,
        ),
        addedRows('channels', 'id as owner, name, description as bio, picture::jsonb as avatar'),
      ],
      nullable: ['avatar', 'header', 'data'],
    },
    redaction: { ends: (event) => erasableParts.filter((part) => event[part] !== undefined).map(profileKey), rules: profileRules },
    oldest(event) {
      if (event.data !== undefined) return { version: 4, generation: 6 };
      if (profileDetailsOf(event)) return { version: 3, generation: 5 };
      return profileImagesOf(event) ? { version: 2, generation: 4 } : { version: 1, generation: 2 };
    },
    toFields(event) {
      const [name, bio, changed] = [event.name ?? null, event.bio ?? null, profileImagesOf(event)];
      const details = profileDetailsOf(event);
      if (details) return [name, bio, changed ?? {}, details];
      return changed ? [name, bio, changed] : [name, bio];
    },
    fits: ([name, bio, images = {}, details = {}, ...rest]) =>
      [name, bio].every((text) => text === null || isText(text)) &&
      areProfileImages(images) &&
      hasValidDetails(details) &&
      rest.length === 0,
    fromFields: ([name, bio, changed, details]) => ({
      type: 'ProfileChanged',
      ...(name !== null && { name }),
      ...(bio !== null && { bio }),
      ...changed,
      ...(details && profileDetailsOf(details)),
    }),
    // Version 1 had no images, version 2 had no profile fields or bot flag, and version 3 had no data.
    upcasters: { 1: (fields) => fields, 2: (fields) => fields, 3: (fields) => fields },
  }),

  /** The time at which a migrated user joined the product. */
  JoinDateSet: defineEvent('JoinDateSet', {
    generation: 6,
    fields: { joinedAt: field.integer },
    affects: ['cache', 'timelines'],
    ifUndone: 'harmless',
  }),
  PasswordChanged: defineEvent<PasswordChanged, [string, (true | string)?]>({
    version: 2,
    generation: 3,
    personal: ['passwordHash'],
    affects: ['sessions'],
    ifUndone: repeat('password change'),
    ifLost: { recreate: [addedRows('users', 'id as owner, password_hash as "passwordHash"')] },
    redaction: { ends: passwordKey, rules: [passwordRule] },
    oldest: ({ byOperator, keptSession }) =>
      byOperator || keptSession !== undefined ? { version: 2, generation: 3 } : { version: 1, generation: 2 },
    // `byOperator` and `keptSession` share a field, because a change by an operator preserves no session.
    toFields: (event) => [event.passwordHash, ...(event.keptSession === undefined ? operatorField(event) : ([event.keptSession] as const))],
    fits: ([passwordHash, ...rest]) => isText(passwordHash) && (isOperatorField(rest) || isSessionField(rest)),
    fromFields([passwordHash, by]) {
      const changed: PasswordChanged = { type: 'PasswordChanged', passwordHash };
      if (by === undefined) return changed;
      return by === true ? { ...changed, byOperator: by } : { ...changed, keptSession: by };
    },
    // Version 1 did not record who made the change.
    upcasters: { 1: (fields) => fields },
  }),

  /** Replaces the previous code. */
  RecoveryCodeMade: defineEvent('RecoveryCodeMade', {
    generation: 4,
    fields: { codeHash: field.text.personal() },
    affects: [],
    ifUndone: keepLoginChange,
    ifLost: { recreate: [addedRows('recovery_codes', 'user_id as owner, code_hash as "codeHash"')] },
    redaction: {
      ends: recoveryCodeKey,
      rules: [{ fields: ['codeHash'], until: recoveryCodeKey, repair: ({ codeHash }) => codeHash === '' && { type: 'RecoveryCodeUsed' } }],
    },
  }),
  /** Also recorded when a code is revoked. */
  RecoveryCodeUsed: defineEvent('RecoveryCodeUsed', {
    generation: 4,
    fields: {},
    affects: ['cache'],
    ifUndone: keepLoginChange,
    ifLost: { recreate: [removedRows('recovery_codes', 'user_id as owner')] },
    redaction: { ends: recoveryCodeKey },
  }),

  /** `sessionId` is the hash of a token that was logged out or revoked. */
  SessionEnded: defineEvent('SessionEnded', {
    generation: 9,
    fields: { sessionId: field.nonEmptyText },
    affects: ['sessions'],
    ifUndone: keepLoggedOut,
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
  SessionsEnded: defineEvent('SessionsEnded', {
    generation: 3,
    fields: {},
    affects: ['sessions'],
    // A recovery ends these sessions by itself, but a repair does not.
    ifUndone: 'harmless',
    ifLost: {
      recreate: [
        'select id as owner from live.users a join rebuilt.users b using (id, password_hash) where a.sessions_from > b.sessions_from',
      ],
    },
  }),
  /** The user and their content are hidden until the account is restored. */
  AccountSuspended: defineEvent('AccountSuspended', {
    generation: 3,
    fields: {},
    affects: ['cache', 'sessions', 'timelines'],
    ifUndone: inChannel(keepChannelStanding, keepStanding),
    ifLost: { recreate: [addedRows('absences', 'user_id as owner', `state = 'suspended'`)] },
  }),
  AccountRestored: defineEvent('AccountRestored', {
    generation: 3,
    fields: {},
    affects: ['cache', 'timelines'],
    ifUndone: inChannel(keepChannelStanding, keepStanding),
    // It may have canceled a deferred deletion, which `DeletionCanceled` makes up for.
    ifLost: { recreate: [] },
  }),

  AccountDeleted: defineEvent<AccountDeleted, [true?]>({
    version: 1,
    generation: 3,
    personal: [],
    affects: ['cache', 'sessions', 'timelines'],
    ifUndone: keepDeleted,
    ifLost: { recreate: [addedRows('absences', 'user_id as owner', `state <> 'suspended'`)] },
    redaction: { ends: wholeStream },
    toFields: operatorField,
    fits: isOperatorField,
    fromFields: ([byOperator]) => ({ type: 'AccountDeleted', ...(byOperator && { byOperator }) }),
  }),
};

/** Returns the changed images, ready to spread over a user row, or undefined if there are none. */
export function profileImagesOf({ avatar, header }: ProfileImages): ProfileImages | undefined {
  if (avatar === undefined && header === undefined) return undefined;
  return { ...(avatar !== undefined && { avatar }), ...(header !== undefined && { header }) };
}

export function areProfileImages(value: unknown): value is ProfileImages {
  const isValid = ([name, image]: [string, unknown]) =>
    profileImageKinds.some((kind) => kind === name) && (image === null || isImage(image));
  return isRecord(value) && Object.entries(value).every(isValid);
}

/** The hash of a token: SHA-256 in base64url. */
function isSessionField(fields: readonly unknown[]): boolean {
  return fields.length === 1 && typeof fields[0] === 'string' && /^[\w-]{43}$/.test(fields[0]);
}
