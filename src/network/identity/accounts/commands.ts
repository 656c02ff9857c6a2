import { parseAccountKey, userIdOf, type UserId } from '../../../events/ids.ts';
import {
  accept,
  defineCommand,
  parseString,
  reject,
  storableText,
  type CommandDefinition,
  type CommandOf,
  type EventHandlers,
} from '../../../actors/decider.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { hasValidDetails, profileDetailsOf, type ProfileDetails } from './profile-details.ts';
import { operatorOnly, type OperatorFlag } from '../../model/values/operator-flag.ts';
import { areProfileImages, type ProfileImages } from './events.ts';
import { parseExternalId } from '../external-users/external-id.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';
import { isDataJson } from '../../model/values/data.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { limits } from '../../../config/limits.ts';
import { everyoneTag } from '../../../text/tags.ts';
import { handleField, type HandleState } from '../handles/commands.ts';

/** Wire limits in UTF-16 code units. They cover everything that the gateway accepts, and leave room for longer argon2id hashes. */
const nameLengthMax = 4_096;
const bioLengthMax = 8_192;
const fieldsLengthMax = 65_536;
const passwordHashLengthMax = 512;

export interface AccountState {
  /** Never reset, because keys are not reused. */
  registered: boolean;
  isRemote: boolean;
  /** The measure that a remote account has only because of its domain's rule or its own server. Staff cannot lift it for a single account. */
  domainMeasure?: 'suspend' | 'limit' | 'none';
  standing: 'active' | 'suspended' | 'deleted';
}

/** Omitted fields are unchanged. */
export type UpdateProfile = { readonly type: 'UpdateProfile'; readonly name?: string; readonly bio?: string } & ProfileDetails;
/** Like `UpdateProfile`, with an avatar or header image (`faces`). */
export type ChangeFaces = { readonly type: 'ChangeFaces'; readonly faces: ProfileImages } & Omit<UpdateProfile, 'type'>;

const rejections = ['handle-taken', 'account-suspended', 'remote-account', 'restricted-by-domain'] as const;

/** SHA-256 in base64url. */
export const parseDigest = (text: string): string | undefined => (/^[\w-]{43}$/.test(text) ? text : undefined);

export const parsePasswordHash = (text: string): string | undefined =>
  text.length <= passwordHashLengthMax ? storableText(text) : undefined;

const productProfile = {
  bio: field.text.where((bio) => bio.length <= bioLengthMax).optional(),
  data: field.matching(isDataJson).optional(),
  bot: field.flag,
  locked: field.flag,
  joinedAt: field.integer.optional(),
};

export type ProductProfile = ValuesOf<typeof productProfile>;

function toProfileEvents({ bio, data, bot, locked, joinedAt }: ProductProfile = {}): UserEvent[] {
  const events: UserEvent[] = [];
  if (bio || data || bot) events.push({ type: 'ProfileChanged', ...(bio && { bio }), ...(data && { data }), ...(bot && { bot }) });
  if (locked) events.push({ type: 'AccountLocked' });
  if (joinedAt !== undefined) events.push({ type: 'JoinDateSet', joinedAt });
  return events;
}

const registerUser = defineCommand('RegisterUser', {
  rateLimit: 'unlimited',
  format: 3,
  fields: {
    /** The account's key. */
    handle: field.id(parseAccountKey),
    /** The handle, if the key was generated. The gateway has claimed it for this account. */
    firstHandle: field.record({ handle: handleField, nameId: field.userId, keepsAddress: field.flag }).optional(),
    name: field.text.where((name) => name.length <= nameLengthMax),
    passwordHash: field.id(parsePasswordHash),
    /** The user's identity at the identity provider. It is linked in the same commit, because it may be the only login method. */
    identity: field.id(parseDigest).optional(),
    /** It is linked in the same commit, so that a crash cannot leave an account that the product cannot find. */
    externalId: field.id(parseExternalId).optional(),
    /** What else the product knows about its user. With one commit, an interrupted migration leaves no account incomplete or public. */
    profile: field.record(productProfile).optional(),
    /** The member whose invitation was used. */
    inviterId: field.userId.optional(),
    /** In a small community, the user starts out following everyone's posts and their inviter, who is thereby notified. */
    isWelcomed: field.flag,
    /** The open channels that the user joins. With one commit, no crash can leave them out. */
    channelIds: field.userId.list(limits.defaultChannelsMax + limits.invitationChannelsMax).optional(),
    /** The private channels of the inviter, which have yet to admit the user. */
    privateChannelIds: field.userId.list(limits.invitationChannelsMax).optional(),
    /** The user has signed up with this link to the private channel. */
    linkCode: field.nonEmptyText.optional(),
  },
  requiredFormat: ({ firstHandle }) => firstHandle && 11,
  // Keys are unique only if each is registered in the stream derived from it.
  ownerOf: ({ handle }, namespace) => userIdOf(handle, namespace),
  fingerprint: ['handle', 'name'],
  decide(command, state: AccountState & HandleState) {
    const { handle, firstHandle, name, passwordHash, identity, externalId, profile, inviterId, isWelcomed } = command;
    // A stream that has a claim, or whose own claim was voided, never becomes an account.
    if (state.registered || state.handleClaim !== null || state.handleVersion > 0) return reject('handle-taken');
    const registered: UserEvent[] = [{ type: 'UserRegistered', handle, name, passwordHash }];
    if (firstHandle) registered.push({ type: 'HandleChanged', version: 1, ...firstHandle });
    const joined = channelEvents(command.channelIds, command.privateChannelIds, inviterId, command.linkCode);
    if (externalId !== undefined)
      return accept(...registered, { type: 'ExternalIdLinked', externalId }, ...toProfileEvents(profile), ...joined);
    const linked = identity === undefined ? [] : [{ type: 'IdentityLinked', identity } as const];
    const invited = inviterId === undefined ? [] : [{ type: 'InviterRecorded', inviterId } as const];
    return accept(...registered, ...linked, ...invited, ...(isWelcomed ? welcomeEvents(inviterId) : []), ...joined);
  },
});

const welcomeEvents = (inviterId: UserId | undefined): UserEvent[] => [
  { type: 'TagFollowed', tag: everyoneTag },
  ...(inviterId === undefined ? [] : [{ type: 'UserFollowed', followeeId: inviterId } as const]),
];

const channelEvents = (
  openIds: readonly UserId[] = [],
  privateIds: readonly UserId[] = [],
  inviterId?: UserId,
  linkCode?: string,
): UserEvent[] => [
  ...openIds.map((followeeId) => ({ type: 'UserFollowed', followeeId }) as const),
  ...(inviterId === undefined
    ? []
    : privateIds.map((channelId) => ({ type: 'ChannelAdmissionRequested', channelId, inviterId, ...(linkCode && { linkCode }) }) as const)),
];

export type RegisterUser = CommandOf<typeof registerUser>;

/** A command without details keeps the fingerprint that earlier versions stored. */
function detailsFingerprint(command: ProfileDetails): string[] {
  const details = profileDetailsOf(command);
  return details ? [JSON.stringify(details)] : [];
}

const updateProfile: CommandDefinition<UpdateProfile, object, never> = {
  type: 'UpdateProfile',
  rateLimit: 'profile',
  format: 4,
  parse(body) {
    const name = body['name'] === undefined ? undefined : parseString(body['name'], storableText);
    const bio = body['bio'] === undefined ? undefined : parseString(body['bio'], storableText);
    if (typeof body['name'] !== typeof name || typeof body['bio'] !== typeof bio) return undefined;
    if ((name?.length ?? 0) > nameLengthMax || (bio?.length ?? 0) > bioLengthMax) return undefined;
    if (!hasValidDetails(body) || JSON.stringify(body.fields ?? []).length > fieldsLengthMax) return undefined;
    return { type: 'UpdateProfile', ...(name !== undefined && { name }), ...(bio !== undefined && { bio }), ...profileDetailsOf(body) };
  },
  fingerprintFields: ({ name, bio, ...rest }) => [name ?? null, bio ?? null, ...detailsFingerprint(rest)],
  conflictKey: () => undefined,
  decide({ name, bio, ...rest }) {
    const changed = { ...(name !== undefined && { name }), ...(bio !== undefined && { bio }), ...profileDetailsOf(rest) };
    return Object.keys(changed).length === 0 ? accept() : accept({ type: 'ProfileChanged', ...changed });
  },
};

const changeProfileImages: CommandDefinition<ChangeFaces, object, never> = {
  type: 'ChangeFaces',
  rateLimit: 'profile',
  format: 6,
  parse(body) {
    const texts = updateProfile.parse(body);
    return texts && areProfileImages(body['faces']) ? { ...texts, type: 'ChangeFaces', faces: body['faces'] } : undefined;
  },
  fingerprintFields: ({ name, bio, faces: { avatar, header }, ...rest }) => [
    name ?? null,
    bio ?? null,
    ...[avatar, header].map((image) => (image === null ? '' : (image?.id ?? null))),
    ...detailsFingerprint(rest),
  ],
  conflictKey: () => undefined,
  decide: ({ faces, ...texts }) => accept({ ...texts, ...faces, type: 'ProfileChanged' }),
};

/** The gateway must require reauthentication first. */
const changePassword = defineCommand('ChangePassword', {
  rateLimit: 'unlimited',
  format: 4,
  fields: {
    passwordHash: field.id(parsePasswordHash),
    /** The token hash of the current session. All other sessions end. */
    keptSession: field.id(parseDigest).optional(),
    byOperator: field.flag,
  },
  fingerprint: [],
  decide: ({ passwordHash, keptSession, byOperator }) =>
    accept({ type: 'PasswordChanged', passwordHash, ...(keptSession !== undefined && { keptSession }), ...(byOperator && { byOperator }) }),
});

const endSession = defineCommand('EndSession', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { sessionId: field.id(parseDigest) },
  fingerprint: ['sessionId'],
  decide: ({ sessionId }) => accept({ type: 'SessionEnded', sessionId }),
});

const endSessions = defineCommand('EndSessions', {
  rateLimit: 'unlimited',
  format: 5,
  fields: {},
  fingerprint: [],
  decide: () => accept({ type: 'SessionsEnded' }),
});

/** The gateway must require reauthentication first. */
const deleteAccount = defineCommand('DeleteAccount', {
  rateLimit: 'unlimited',
  format: 5,
  fields: { byOperator: field.flag },
  fingerprint: [],
  decide: ({ byOperator }) => accept({ type: 'AccountDeleted', ...(byOperator && { byOperator }) }),
});

const suspendAccount = defineCommand('SuspendAccount', {
  format: 5,
  fields: { byOperator: operatorOnly },
  fingerprint: [],
  decide: (_, { standing }: AccountState) => (standing === 'suspended' ? accept() : accept({ type: 'AccountSuspended' })),
});

const restoreAccount = defineCommand('RestoreAccount', {
  format: 5,
  fields: { byOperator: operatorOnly },
  fingerprint: [],
  decide(_, { standing, domainMeasure }: AccountState) {
    if (domainMeasure === 'suspend') return reject('restricted-by-domain');
    return standing === 'suspended' ? accept({ type: 'AccountRestored' }) : accept();
  },
});

/** These would give someone a way to log in to a remote account, or give it a role. */
const localCommands: ReadonlySet<string> = new Set(
  [
    ['ChangePassword', 'ResetWaysIn', 'MakeRecoveryCode', 'RecoverAccount', 'RecordResetLink', 'RecordEmailAddress'],
    ['AddPasskey', 'LinkIdentity', 'LinkExternalId', 'SetRole'],
  ].flat(),
);

/**
 * Returns the rejection that the account's status requires, if any. A suspended account accepts only operator commands. A deleted account
 * behaves as if it never existed, except that its handle stays taken and staff can still close the reports that it filed.
 */
export function checkAccountStatus(command: { readonly type: string } & OperatorFlag, { registered, standing, isRemote }: AccountState) {
  if (command.type === 'RegisterUser') return undefined;
  if (isRemote && localCommands.has(command.type)) return 'remote-account';
  if (!registered || (standing === 'deleted' && command.type !== 'CloseReport')) return 'user-not-found';
  return standing === 'suspended' && !command.byOperator ? 'account-suspended' : undefined;
}

const handlers: EventHandlers<AccountState> = {
  UserRegistered(state, { handle }) {
    state.isRemote = isRemoteHandle(handle);
    state.registered = true;
  },
  AccountSuspended(state) {
    state.standing = 'suspended';
  },
  AccountRestored(state) {
    state.standing = 'active';
  },
  AccountDeleted(state) {
    state.standing = 'deleted';
  },
};

export const accountCommands = {
  initial: { registered: false, isRemote: false, standing: 'active' } as AccountState,
  rejections,
  commands: [
    registerUser,
    updateProfile,
    changeProfileImages,
    changePassword,
    endSession,
    endSessions,
    deleteAccount,
    suspendAccount,
    restoreAccount,
  ],
  handlers,
} as const;
