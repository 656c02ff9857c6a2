import { viewerOf } from '../../../../gateway/context.ts';
import { normalizeAddress } from '../../../../text/addresses.ts';
import { checkFederates } from '../../../identity/privacy/reach.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import { isFederating } from '../../server/services.ts';
import { cleanLine } from '../../protocol/vocabulary/text.ts';
import { addEntries, deleteEntries, findListImport, type ListImport, type ListKind } from './queries.ts';
import { continueImport } from './task.ts';

export interface AccountListInput {
  readonly kind: ListKind;
  readonly accounts: readonly { readonly address: string; readonly hideReposts?: boolean | null; readonly notify?: boolean | null }[];
}

/** Enough to recognize a line that is not an address. */
const excerptLength = 80;

/** Adds accounts to the viewer's import, which runs in the background. */
export async function importAccountList(context: Context, { kind, accounts }: AccountListInput): Promise<Result> {
  const [userId, { services }] = [viewerOf(context), context];
  if (!isFederating(services)) return fail('not-federating', 'accounts');
  const refusal = await checkFederates(context, 'accounts');
  if (refusal) return refusal;
  const entries = accounts.map(({ address, hideReposts, notify }) => ({
    address: normalizeAddress(address) ?? cleanLine(address, excerptLength),
    hideReposts: hideReposts ?? false,
    notify: notify ?? false,
  }));
  if (!(await addEntries(services.database, userId, kind, entries))) return fail('too-many-imported-accounts', 'accounts');
  await continueImport(services, userId);
  return { ok: true };
}

export async function clearAccountListImport(context: Context): Promise<Result> {
  await deleteEntries(context.services.database, viewerOf(context));
  return { ok: true };
}

export async function getAccountListImport(context: Context): Promise<ListImport | null> {
  const userId = viewerOf(context);
  return context.loaders.once('list import', async () => (await findListImport(context.services.database, userId)) ?? null);
}
