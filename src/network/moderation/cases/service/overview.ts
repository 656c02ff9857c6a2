import { pageRange } from '../../../../gateway/connections.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { countApplications } from '../../../identity/registration/applications.ts';
import { findStaff } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { findAccount, type ModeratedAccount } from '../../decisions/accounts.ts';
import type { Case } from '../../decisions/case.ts';
import type { RecordEntry } from '../../record/entry.ts';
import { readOpenAppeals, readRecord, type ChannelChoice } from '../../record/queries.ts';
import { checkOpenAppeals } from '../authority.ts';
import { countCases, readQueue } from '../queries.ts';
import { requireReviewer } from './access.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import { countChannelCases } from '../../channel-cases/queries.ts';

export interface ListInput extends ChannelChoice {
  readonly first: number | null;
}

export interface RecordInput extends ListInput {
  /** The id of an entry. */
  readonly after?: string | null;
}

/** Counts what the viewer can act on: cases, appeals and requests to join. */
export async function countPendingItems(context: Context, choice: ChannelChoice): Promise<number> {
  const includeChannels = choice.includeChannels ?? true;
  const { services } = context;
  const viewerId = await requireReviewer(context);
  const cases = await countCases(services.database, viewerId);
  const channelCases = includeChannels ? await countChannelCases(services.database, viewerId) : 0;
  const appeals = (await checkOpenAppeals(services, viewerId)).filter(({ userId }) => includeChannels || !isChannelId(userId));
  return cases + channelCases + appeals.filter(({ refusal }) => refusal === undefined).length + (await countApplications(services));
}

export async function listCases(context: Context, input: ListInput): Promise<Case[]> {
  const viewerId = await requireReviewer(context);
  return readQueue(context.services.database, viewerId, parsePageSize(context, input));
}

export async function listAppeals(context: Context, input: ListInput): Promise<RecordEntry[]> {
  const viewerId = await requireReviewer(context);
  return readOpenAppeals(context.services.database, viewerId, parsePageSize(context, input), input);
}

export async function listRecord(context: Context, input: RecordInput): Promise<RecordEntry[]> {
  const viewerId = await requireReviewer(context);
  const { after = null } = input;
  if (after !== null && !/^\d{1,18}$/.test(after)) throw apiError('CURSOR_INVALID');
  return readRecord(context.services.database, viewerId, after, parsePageSize(context, input), input);
}

export async function listStaff(context: Context): Promise<ModeratedAccount[]> {
  const { services } = context;
  await requireReviewer(context);
  const accounts = await Promise.all((await findStaff(services)).map((id) => findAccount(services.database, id)));
  return accounts.filter((account) => account !== undefined);
}

export function parsePageSize({ services }: Context, { first }: ListInput): number {
  return pageRange({ first }, 'moderation', services.logId).count;
}
