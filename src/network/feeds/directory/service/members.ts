import { limits } from '../../../../config/limits.ts';
import { Edge, pageRange, toConnection, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput, resolveUserId } from '../../../model/lookups.ts';
import { requireReviewer } from '../../../moderation/cases/service/access.ts';
import type { ModeratedAccount } from '../../../moderation/decisions/accounts.ts';
import { splitNameQuery } from '../../search/name-words.ts';
import { searchAccounts, type MemberFilter } from '../account-queries.ts';
import { nameIdOf } from '../../../../events/ids.ts';

export interface MemberSearch extends MemberFilter, PageArguments {
  readonly text?: string | null;
  readonly invitedBy?: string | null;
}

const cursorKind = 'members';

/** Lets the staff search all accounts except deleted ones. */
export async function searchMembers(context: Context, input: MemberSearch): Promise<Connection<ModeratedAccount>> {
  await requireReviewer(context);
  const { database, logId, namespace, operators } = context.services;
  const text = input.text?.trim() ?? '';
  if (text.length > limits.searchLengthMax)
    throw badUserInput(serverMessage('error.searchTooLong', { max: limits.searchLengthMax, length: text.length }));
  const handle = parseHandleInput(text);
  const search = {
    ...input,
    words: text === '' ? undefined : splitNameQuery(handle ?? text),
    nameId: handle && nameIdOf(handle, namespace),
    // An invalid handle matches nobody.
    inviterId: input.invitedBy ? ((await resolveUserId(input.invitedBy, context)) ?? null) : undefined,
    operators: operators.named,
  };
  const page = await searchAccounts(database, logId, search, pageRange(input, cursorKind, logId));
  return toConnection(page, logId, (account) => new Edge(cursorKind, account.position, account.id, account));
}
