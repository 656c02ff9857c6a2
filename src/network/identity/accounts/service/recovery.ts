import { hash } from 'node:crypto';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { isLongEnough } from '../../../../gateway/sessions/passwords.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { attemptKeyOf, resolveLoginName, withLoginLimit } from '../check-password.ts';
import { completeLogin, openSession, type SessionResult } from '../open-session.ts';
import { requireReauthentication } from '../reauthentication.ts';
import { findCredentials, findRecoveryCode } from '../queries.ts';
import { sendSecurityNotice } from '../security-notices.ts';

interface RecoverInput {
  readonly handle: string;
  readonly code: string;
  readonly newPassword: string;
}

export async function createRecoveryCode(context: Context): Promise<Result<{ readonly code: string }>> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  const code = newCode(context);
  const result = await sendCommand(context, { type: 'MakeRecoveryCode', codeHash: hashRecoveryCode(viewerOf(context), code) }, null);
  if (!result.accepted) return fail(result.rejection);
  await sendSecurityNotice(context.services, viewerOf(context), { kind: 'recovery-code-created' });
  return { ok: true, code };
}

export async function getRecoveryCodeDate(context: Context): Promise<number | undefined> {
  return (await findRecoveryCode(context.services.database, viewerOf(context)))?.madeAt;
}

export async function recoverAccount(context: Context, input: RecoverInput): Promise<SessionResult> {
  const { services } = context;
  checkStorable(input.newPassword, 'newPassword');
  if (!isLongEnough(input.newPassword)) return fail('password-too-short', 'newPassword');
  if (parseHandleInput(input.handle) === undefined) return fail('wrong-recovery-code');
  const { userId, attemptName } = await resolveLoginName(services, input.handle);
  const codeHash = hashRecoveryCode(userId, input.code);
  // Counted separately from passwords, because users who need recovery have often exhausted those attempts.
  const credentials = await withLoginLimit(services, attemptKeyOf(context, `code of ${attemptName}`), async () => {
    await waitForLogTail(services);
    const matches = (await findRecoveryCode(services.database, userId))?.codeHash === codeHash;
    return matches ? findCredentials(services.database, userId) : null;
  });
  if (credentials === null) return fail('wrong-recovery-code');
  if (credentials.suspended) return completeLogin(context, credentials);

  const passwordHash = await services.passwords.hash(input.newPassword);
  const result = await sendCommand(context, { type: 'RecoverAccount', codeHash, passwordHash }, null, userId);
  if (!result.accepted) return fail(result.rejection);
  await services.sessions.endAll(userId, result.position);
  await sendSecurityNotice(services, userId, { kind: 'account-recovered' });
  return { ...toResult(result, 'code'), ...openSession(context, userId, positionParameter(result.position)) };
}

/** The alphabet omits I and O, which look like digits. */
const letters = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** 16 letters in groups of four give 73 bits, too many to brute-force even with a fast hash. */
function newCode({ services }: Context): string {
  const letter = () => letters[Buffer.from(services.random.bytes(4)).readUInt32BE() % letters.length];
  return Array.from({ length: 4 }, () => Array.from({ length: 4 }, letter).join('')).join('-');
}

function hashRecoveryCode(userId: UserId, input: string): string {
  // Normalizing takes quadratic time in a run of combining marks.
  const plain = input
    .replaceAll(/[\p{M}\p{Lm}]{2,}/gu, '')
    .normalize('NFKC')
    .replaceAll(/[^a-z]/gi, '');
  return hash('sha256', `${userId} ${plain.toUpperCase()}`, 'base64url');
}
