import { limits } from '../../../../config/limits.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { requireOperator } from '../../../model/operators.ts';
import { fail, type Failure, type IdempotentInput } from '../../../model/result.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';
import { sendSecurityNotice } from '../../accounts/security-notices.ts';
import { catchUp, isCommandLine, sendAs, type Caller } from '../../roles/caller.ts';
import { commandLineChanger } from '../events.ts';
import type { NamedAccount } from '../queries.ts';
import { renameAccount, type Renamer, type RenameResult } from '../rename.ts';
import { isGivenUpInProduct, isSiteStaff } from '../reserved.ts';
import { handleChangesAllowed } from '../setting.ts';
import { findSubject, type SubjectInput } from './subject.ts';

export interface ChangeHandleInput extends SubjectInput, IdempotentInput {
  readonly handle: string;
  readonly takeOver?: boolean | null | undefined;
}

/** @throws UNAUTHENTICATED, FORBIDDEN, OVERLOADED */
export async function changeHandle(caller: Caller, input: ChangeHandleInput): Promise<RenameResult> {
  const userId = await findSubject(caller, input);
  const renamer = renamerOf(caller, input);
  const given = parseClientCommandId(input.commandId);
  const handle = parseHandleInput(input.handle);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  if (userId === undefined) return fail('user-not-found', 'user');
  if (isCommandLine(caller)) return renameAccount(renamer, { userId, handle });

  const result = await renameAccount(renamer, {
    userId,
    handle,
    complete: (command) => sendCommand(caller, command, input.commandId, userId),
  });
  return result.ok ? { ...given, ...result, position: result.position ?? (await caller.services.logTail()) } : result;
}

function renamerOf(caller: Caller, { user, takeOver }: ChangeHandleInput): Renamer {
  const common = { services: caller.services, send: sendAs.bind(null, caller), catchUp: () => catchUp(caller) };
  const mayTake = () => takeOver === true;
  if (isCommandLine(caller)) return { ...common, by: commandLineChanger, mayTake };
  const { services } = caller;
  // A product tells its users by itself.
  if (isProduct(caller) || (caller.hasServerKey && user == null))
    return {
      ...common,
      by: serverKeyModerator,
      mayTake: async (owner) => (takeOver ? !(await isSiteStaff(services, owner.id)) : isGivenUpInProduct(services, owner)),
    };
  const notify: Renamer['notify'] = (userId, former) => sendSecurityNotice(services, userId, { kind: 'handle-changed', former });
  if (takeOver || isUnlimited(caller)) return { ...common, by: requireOperator(caller), mayTake, notify };
  return { ...common, by: undefined, mayTake, notify, check: (account) => checkMember(caller, account) };
}

export function isUnlimited(context: Context): boolean {
  return context.hasServerKey || (context.services.operators.named.includes(viewerOf(context)) && !context.session?.isDelegated);
}

/** Returns the reason why a member cannot change their own handle now. */
export function checkMember(context: Context, account: NamedAccount): Failure | undefined {
  // A product relies on the handles that it has given. Without a server key, external ids only remain from a migration.
  if (account.hasExternalId && context.services.serverKeys) return fail('handle-managed');
  if (!context.services.settings.current(handleChangesAllowed)) return fail('handle-changes-off');
  return recentChanges(context, account).length >= limits.handleChangesMax ? fail('too-many-handle-changes') : undefined;
}

/** The times of the changes that count toward the limit, newest first. */
export function recentChanges({ services }: Context, { changedAt }: NamedAccount): number[] {
  return changedAt.filter((at) => at > services.clock.now() - limits.handleChangesWindowMs);
}
