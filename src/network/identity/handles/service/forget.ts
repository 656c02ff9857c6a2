import { nameIdOf, type UserId } from '../../../../events/ids.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { catchUp, isCommandLine, sendAs, type Caller } from '../../roles/caller.ts';
import { findHeldName, readNamedAccount } from '../queries.ts';
import { findSubject, type SubjectInput } from './subject.ts';

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function forgetHandle(caller: Caller, input: SubjectInput & { readonly handle: string }): Promise<Result<{ userId: UserId }>> {
  const { database, namespace } = caller.services;
  const userId = await findSubject(caller, input);
  await catchUp(caller);
  const account = userId && (await readNamedAccount(database, userId));
  if (!account) return fail('user-not-found', 'user');
  const handle = parseHandleInput(input.handle);
  const nameId = handle && handle !== account.handle && nameIdOf(handle, namespace);
  const held = nameId && (await findHeldName(database, nameId, account.id));
  if (!held) return fail('not-a-former-handle', 'handle');
  if (held.isForgotten)
    return { ok: true, userId: account.id, ...(!isCommandLine(caller) && { position: await caller.services.logTail() }) };

  const byOperator = input.user == null ? undefined : true;
  const reply = await sendAs(caller, account.id, {
    type: 'ForgetHandle',
    version: account.version,
    nameId,
    ...(byOperator && { byOperator }),
  });
  // The account may have taken the name back in the meantime.
  if (!reply.accepted && reply.rejection === 'handle-taken')
    return forgetHandle(caller, { ...input, ...(byOperator && { user: account.id }) });
  await catchUp(caller);
  return toResult(reply, 'handle', { userId: account.id });
}
