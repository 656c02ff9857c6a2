import { nameIdOf, type UserId } from '../../../events/ids.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { toGeneratedHandle, type Handle } from '../../../platform/handle.ts';
import { fail, toResult, type Failure, type Result } from '../../model/result.ts';
import { claimName, isForeignAddress, type Claimer } from './claims.ts';
import type { ChangeHandle } from './commands.ts';
import { readName, readNamedAccount, type NamedAccount, type NameState } from './queries.ts';
import { isHandleReserved, type ReservationServices } from './reserved.ts';

export interface Renamer extends Claimer {
  readonly services: Claimer['services'] & ReservationServices;
  /** As in `HandleChanged`. */
  readonly by: string | undefined;
  /** Waits until the read model shows everything that the log holds now. */
  catchUp(): Promise<void>;
  /** Whether the caller may take the name from the account that has it, or had it last. */
  mayTake(owner: NonNullable<NameState['owner']>): Promise<boolean> | boolean;
  /** The reason why the account cannot be renamed now, whatever the name. */
  check?(account: NamedAccount): Failure | undefined;
  /** Tells the owner of each renamed account, including one that has lost its handle. */
  notify?(userId: UserId, former: Handle): Promise<void>;
}

export interface Rename {
  readonly userId: UserId;
  readonly handle: Handle;
  /** Sends the second step, for a caller with an idempotency key. */
  readonly complete?: (command: ChangeHandle) => Promise<CommandResult>;
}

export type RenameResult = Result<{
  readonly userId: UserId;
  /** Absent if the account had the handle already. */
  readonly former?: Handle;
  /** The account that had the handle until now, with its generated one. */
  readonly displaced?: Displaced | undefined;
}>;

interface Displaced {
  readonly id: UserId;
  readonly handle: Handle;
}

/** Each round is lost only to another request that concerns the same name or account. */
const roundsMax = 30;

/**
 * Gives an account a handle, and returns once the read model shows that, so that every gateway resolves the name. The caller has checked
 * that it may rename this account.
 * @throws OVERLOADED
 */
export async function renameAccount(renamer: Renamer, rename: Rename, isDisplaced = false): Promise<RenameResult> {
  const { services, by } = renamer;
  const { userId, handle, complete = (command) => renamer.send(userId, command) } = rename;
  let displaced: Displaced | undefined;
  for (let round = 0; round < roundsMax; round += 1) {
    await renamer.catchUp();
    const account = await readNamedAccount(services.database, userId);
    if (account === undefined) return fail('user-not-found', 'user');
    if (account.handle === handle) return { ok: true, userId };
    const name = await readName(services, handle);
    // Competitors would otherwise take turns at voiding each other's claims.
    if (round > 0 && name.claim?.isOpen && name.claim.userId !== userId) return fail('handle-taken', 'handle');
    const refusal = renamer.check?.(account) ?? (await checkName(renamer, name, userId));
    if (refusal) return refusal;
    if (name.owner?.isCurrent && !name.owner.isDeleted) {
      if (name.owner.id !== userId) displaced = await displace(renamer, name.owner.id);
      continue;
    }
    if (!(await claimName(renamer, name, userId, account.version))) continue;
    const reply = await complete({
      type: 'ChangeHandle',
      version: account.version,
      handle,
      nameId: name.nameId,
      former: account.handle,
      formerId: nameIdOf(account.handle, services.namespace),
      ...((isDisplaced || (await isForeignAddress(renamer, name, userId))) && { keepsAddress: true }),
      ...(account.name === account.handle && { changesName: true }),
      ...(by !== undefined && { changer: by, byOperator: true }),
    });
    if (!reply.accepted && reply.rejection === 'handle-taken') continue;
    await renamer.catchUp();
    if (!reply.accepted || reply.repeated) return toResult(reply, 'handle', { userId });
    await renamer.notify?.(userId, account.handle);
    return toResult(reply, 'handle', { userId, former: account.handle, displaced });
  }
  throw apiError('OVERLOADED');
}

async function checkName(renamer: Renamer, { handle, owner }: NameState, userId: UserId): Promise<Failure | undefined> {
  if (owner?.id === userId) return undefined;
  if (owner && !(await renamer.mayTake(owner)))
    return fail(owner.isCurrent && !owner.isDeleted ? 'handle-taken' : 'handle-reserved', 'handle');
  return (await isHandleReserved(renamer.services, handle)) ? fail('handle-reserved', 'handle') : undefined;
}

/** The account gets a generated handle, which other servers never learn. */
async function displace(renamer: Renamer, userId: UserId): Promise<Displaced | undefined> {
  const handle = toGeneratedHandle(Buffer.from(renamer.services.random.bytes(8)).toString('hex'));
  return (await renameAccount(renamer, { userId, handle }, true)).ok ? { id: userId, handle } : undefined;
}
