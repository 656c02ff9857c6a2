import type { Handle } from '../../../platform/handle.ts';
import { parseHandle, parseUserId, userIdOf, type UserId } from '../../../events/ids.ts';
import { accept, parseString, reject, storableText, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { hasValidDetails, profileDetailsOf, type ProfileDetails } from './profile-details.ts';
import { parseOperatorFlag, type OperatorFlag } from '../../model/operator-flag.ts';
import { areProfileImages, type ProfileImages } from './events.ts';
import { parseExternalId } from '../external-users/external-id.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';

/** Wire limits in UTF-16 code units. They cover everything that the gateway accepts, and leave room for longer argon2id hashes. */
const nameLengthMax = 4_096;
const bioLengthMax = 8_192;
const fieldsLengthMax = 65_536;
const passwordHashLengthMax = 512;

export interface AccountState {
  /** Never reset, because handles are not reused. */
  registered: boolean;
  isRemote: boolean;
  /** The measure that a remote account has only because of its domain's rule. Staff cannot lift it for a single account. */
  domainMeasure?: 'suspend' | 'limit' | 'none';
  standing: 'active' | 'suspended' | 'deleted';
}

export type RegisterUser = {
  readonly type: 'RegisterUser';
  readonly handle: Handle;
  readonly name: string;
  readonly passwordHash: string;
  /** The user's identity at the identity provider. It is linked in the same commit, because it may be the only login method. */
  readonly identity?: string;
  /** It is linked in the same commit, so that a crash cannot leave an account that the product cannot find. */
  readonly externalId?: string;
  /** The staff member whose invitation was used. */
  readonly inviterId?: UserId;
};

/** Omitted fields are unchanged. */
export type UpdateProfile = { readonly type: 'UpdateProfile'; readonly name?: string; readonly bio?: string } & ProfileDetails;
/** Like `UpdateProfile`, with an avatar or header image (`faces`). */
export type ChangeFaces = { readonly type: 'ChangeFaces'; readonly faces: ProfileImages } & Omit<UpdateProfile, 'type'>;

/** The gateway must require reauthentication first. */
export type ChangePassword = {
  readonly type: 'ChangePassword';
  readonly passwordHash: string;
  /** The token hash of the current session. All other sessions end. */
  readonly keptSession?: string;
} & OperatorFlag;
export type EndSessions = { readonly type: 'EndSessions' };
/** The gateway must require reauthentication first. */
export type DeleteAccount = { readonly type: 'DeleteAccount' } & OperatorFlag;
export type SuspendAccount = { readonly type: 'SuspendAccount' } & Required<OperatorFlag>;
export type RestoreAccount = { readonly type: 'RestoreAccount' } & Required<OperatorFlag>;

const rejections = ['handle-taken', 'account-suspended', 'remote-account', 'restricted-by-domain'] as const;
type AccountCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  AccountState,
  (typeof rejections)[number]
>;

const registerUser: AccountCommandDefinition<RegisterUser> = {
  type: 'RegisterUser',
  rateLimit: 'unlimited',
  format: 3,
  parse(body) {
    const handle = parseString(body['handle'], parseHandle);
    const name = parseString(body['name'], storableText);
    const passwordHash = parseString(body['passwordHash'], parsePasswordHash);
    const identity = parseString(body['identity'], parseDigest);
    const externalId = parseString(body['externalId'], parseExternalId);
    const inviterId = parseString(body['inviterId'], parseUserId);
    if (typeof externalId !== typeof body['externalId'] || typeof inviterId !== typeof body['inviterId']) return undefined;
    if (!handle || name === undefined || !passwordHash) return undefined;
    if (name.length > nameLengthMax || typeof identity !== typeof body['identity']) return undefined;
    return {
      type: 'RegisterUser',
      handle,
      name,
      passwordHash,
      ...(identity && { identity }),
      ...(externalId && { externalId }),
      ...(inviterId && { inviterId }),
    };
  },
  // Handles are unique only if each is registered in the stream derived from it.
  ownerOf: ({ handle }, namespace) => userIdOf(handle, namespace),
  fingerprintFields: ({ handle, name }) => [handle, name],
  conflictKey: () => undefined,
  decide({ handle, name, passwordHash, identity, externalId, inviterId }, state) {
    if (state.registered) return reject('handle-taken');
    const registered = { type: 'UserRegistered', handle, name, passwordHash } as const;
    if (externalId !== undefined) return accept(registered, { type: 'ExternalIdLinked', externalId });
    const linked = identity === undefined ? [] : [{ type: 'IdentityLinked', identity } as const];
    const invited = inviterId === undefined ? [] : [{ type: 'InviterRecorded', inviterId } as const];
    return accept(registered, ...linked, ...invited);
  },
};

/** A command without details keeps the fingerprint that earlier versions stored. */
function detailsFingerprint(command: ProfileDetails): string[] {
  const details = profileDetailsOf(command);
  return details ? [JSON.stringify(details)] : [];
}

const updateProfile: AccountCommandDefinition<UpdateProfile> = {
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

const changeProfileImages: AccountCommandDefinition<ChangeFaces> = {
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

/** SHA-256 in base64url. */
export const parseDigest = (text: string): string | undefined => (/^[\w-]{43}$/.test(text) ? text : undefined);

export const parsePasswordHash = (text: string): string | undefined =>
  text.length <= passwordHashLengthMax ? storableText(text) : undefined;

const changePassword: AccountCommandDefinition<ChangePassword> = {
  type: 'ChangePassword',
  rateLimit: 'unlimited',
  format: 4,
  parse(body) {
    const passwordHash = parseString(body['passwordHash'], parsePasswordHash);
    const keptSession = parseString(body['keptSession'], parseDigest);
    if (!passwordHash || typeof keptSession !== typeof body['keptSession']) return undefined;
    return { type: 'ChangePassword', passwordHash, ...(keptSession !== undefined && { keptSession }), ...parseOperatorFlag(body) };
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ passwordHash, keptSession, byOperator }) =>
    accept({ type: 'PasswordChanged', passwordHash, ...(keptSession !== undefined && { keptSession }), ...(byOperator && { byOperator }) }),
};

const endSessions: AccountCommandDefinition<EndSessions> = {
  type: 'EndSessions',
  rateLimit: 'unlimited',
  format: 5,
  parse: () => ({ type: 'EndSessions' }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: () => accept({ type: 'SessionsEnded' }),
};

const deleteAccount: AccountCommandDefinition<DeleteAccount> = {
  type: 'DeleteAccount',
  rateLimit: 'unlimited',
  format: 5,
  parse: (body) => ({ type: 'DeleteAccount', ...parseOperatorFlag(body) }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ byOperator }) => accept({ type: 'AccountDeleted', ...(byOperator && { byOperator }) }),
};

const suspendAccount: AccountCommandDefinition<SuspendAccount> = {
  type: 'SuspendAccount',
  format: 5,
  parse: () => ({ type: 'SuspendAccount', byOperator: true }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: (_, { standing }) => (standing === 'suspended' ? accept() : accept({ type: 'AccountSuspended' })),
};

const restoreAccount: AccountCommandDefinition<RestoreAccount> = {
  type: 'RestoreAccount',
  format: 5,
  parse: () => ({ type: 'RestoreAccount', byOperator: true }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide(_, { standing, domainMeasure }) {
    if (domainMeasure === 'suspend') return reject('restricted-by-domain');
    return standing === 'suspended' ? accept({ type: 'AccountRestored' }) : accept();
  },
};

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
  commands: [registerUser, updateProfile, changeProfileImages, changePassword, endSessions, deleteAccount, suspendAccount, restoreAccount],
  handlers,
} as const;
