import type { UserId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { type ChannelRow, isChannelId, unknownChannelName } from '../../../model/values/channel.ts';
import { findAppealRejection } from '../../cases/authority.ts';
import { requireReviewer } from '../../cases/service/access.ts';
import { type ListInput, parsePageSize } from '../../cases/service/overview.ts';
import type { ChannelMeasure } from '../../decisions/events.ts';
import { findChannelName } from '../../../content/channels/former-name.ts';
import type { RecordEntry } from '../../record/entry.ts';
import { readAppealsBy, readChannelHistory } from '../../record/queries.ts';
import {
  findAnyChannel,
  hasIndependentReport,
  readCandidates,
  readChannelProfiles,
  readChannelQueue,
  readChannelReports,
  readFormerManagers,
  readManagers,
} from '../queries.ts';
import { loadChannel, loadMembership } from '../../../content/channels/service/access.ts';
import { findLossOfAccess } from '../../../content/channels/service/shown-name.ts';

/** Only this file creates one, for staff, so whatever takes it needs no further check. */
export interface ChannelCase extends ChannelRow {
  readonly reviewerId: UserId;
}

export async function listChannelCases(context: Context, input: ListInput): Promise<ChannelCase[]> {
  const reviewerId = await requireReviewer(context);
  const channels = await readChannelQueue(context.services.database, reviewerId, parsePageSize(context, input));
  return channels.map((channel) => ({ ...channel, reviewerId }));
}

/** A case needs no report. */
export async function getChannelCase(context: Context, id: string): Promise<ChannelCase | undefined> {
  const reviewerId = await requireReviewer(context);
  const channel = await findAnyChannel(context.services.database, id);
  return channel && { ...channel, reviewerId };
}

export const listManagers = ({ services }: Context, { id }: ChannelCase) => readManagers(services.database, id);

export async function getCaseOwner(context: Context, found: ChannelCase) {
  const [membership, managers] = await Promise.all([loadMembership(context, found.id), listManagers(context, found)]);
  return managers.find(({ id }) => id === membership?.ownerId);
}

export const listFormerManagers = ({ services }: Context, { id, reviewerId }: ChannelCase) =>
  readFormerManagers(services.database, id, reviewerId);

/** Staff learn the members of a private channel only through a report from inside, as they do its posts. */
export async function listCandidates({ services }: Context, { id, access, reviewerId }: ChannelCase) {
  const isShown = access === 'OPEN' || (await hasIndependentReport(services.database, id, reviewerId));
  return isShown ? readCandidates(services.database, id) : [];
}

export const listChannelReports = ({ services }: Context, { id, reviewerId }: ChannelCase) =>
  readChannelReports(services.database, id, reviewerId);

export const listChannelProfiles = ({ services }: Context, { id, reviewerId }: ChannelCase) =>
  readChannelProfiles(services, id, reviewerId);

export const listChannelHistory = ({ services }: Context, { id, reviewerId }: ChannelCase) =>
  readChannelHistory(services.database, reviewerId, id);

export async function listChannelAppeals({ services }: Context, { id, reviewerId }: ChannelCase): Promise<RecordEntry[]> {
  const appeals = await readAppealsBy(services.database, id);
  const refusals = await Promise.all(appeals.map(({ decisionId }) => findAppealRejection(services, reviewerId, id, decisionId!)));
  return appeals.filter((_, index) => refusals[index] !== 'manages-channel');
}

/** The channel that a report or an entry at this log position is about. Undefined if it is about a user. */
async function describeChannel({ services }: Context, id: UserId, place: string) {
  return isChannelId(id) ? { id, name: await findChannelName(services, id, place) } : undefined;
}

/** Someone who has lost an unlisted channel can still report it, which must not tell them its new name. */
export async function describeReportedChannel(context: Context, id: UserId, place: string) {
  const channel = isChannelId(id) ? await loadChannel(context, id) : null;
  const lostAt = channel && (await findLossOfAccess(context, channel));
  if (lostAt === null) return describeChannel(context, id, place);
  return { id, name: await findChannelName(context.services, id, BigInt(lostAt) < BigInt(place) ? lostAt : place, unknownChannelName) };
}

export async function describeChannelAction(context: Context, { id, userId, measures, manager }: RecordEntry) {
  const channel = await describeChannel(context, userId, id);
  return channel && { ...channel, measures: measures as readonly ChannelMeasure[], manager };
}
