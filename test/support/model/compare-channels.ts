import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../src/config/limits.ts';
import type { LogId, UserId } from '../../../src/events/ids.ts';
import { findChannels } from '../../../src/network/content/channels/queries.ts';
import { findMemberships, type ChannelRole } from '../../../src/network/content/channels/role-queries.ts';
import { readChannelTimeline } from '../../../src/network/feeds/timelines/queries.ts';
import type { CompareContext } from './compare-rows.ts';
import { showsUsers } from './compare-timelines.ts';
import { canReadChannel, digestOf, isInvited, type ModelChannel, type ModelUser } from './model-rows.ts';
import type { NetworkModel } from './network-model.ts';

/** Compares each channel, and each viewer's role and first page in it, with the model, using the gateway's queries. */
export async function compareChannels(comparing: CompareContext, logId: LogId, viewers: readonly UserId[]): Promise<void> {
  const { session, model, findings } = comparing;
  const compare = (what: string, shown: unknown, expected: unknown) => {
    if (!isDeepStrictEqual(shown, expected))
      findings.addFault('lists', `${what}: ${JSON.stringify(shown)} for ${JSON.stringify(expected)}`);
  };
  const rows = await findChannels(session, [...model.channels.keys()]);
  for (const channel of model.channels.values()) {
    const { id, texts, access, posting, standing, followers } = channel;
    const row = rows.get(id);
    compare(`channel ${id}`, row && [digestOf(row.name), digestOf(row.description), row.access, row.posting, row.status], [
      texts.name,
      texts.bio,
      access,
      posting,
      standing.toUpperCase(),
    ]);
    for (const viewer of viewers.map((each) => model.users.get(each)!)) {
      const [membership] = await findMemberships(session, viewer.id, [id]);
      const label = `channel ${id}, as ${viewer.handle} sees it`;
      compare(label, [membership?.role, membership?.memberCount], [roleOf(model, channel, viewer), followers]);
      const page = await readChannelTimeline(session, logId, viewer.id, id, 'all', { take: 'first', count: limits.pageSizeMax });
      compare(
        label,
        page.rows.map((post) => post.id),
        expectedPage(model, channel, viewer),
      );
    }
  }
}

function roleOf({ users }: NetworkModel, channel: ModelChannel, user: ModelUser): ChannelRole {
  const { id, standing, managers, blocked, requests } = channel;
  if (standing === 'deleted') return 'NONE';
  if (user.followees.has(id)) return managers.has(user.id) ? 'MANAGER' : 'MEMBER';
  if (blocked.has(user.id)) return 'BANNED';
  if (isInvited(channel, user.id, users)) return 'INVITED';
  return requests?.has(user.id) ? 'REQUESTED' : 'NONE';
}

function expectedPage({ users }: NetworkModel, channel: ModelChannel, viewer: ModelUser): string[] {
  if (!canReadChannel(channel, viewer)) return [];
  const isManager = channel.managers.has(viewer.id);
  return [...channel.posts.values()]
    .filter(({ author }) => users.get(author)!.standing === 'active')
    .filter(
      ({ author, parentAuthor, mentioned }) =>
        isManager || author === viewer.id || showsUsers([author, parentAuthor, ...mentioned], viewer),
    )
    .map(({ id }) => id)
    .toReversed()
    .slice(0, limits.pageSizeMax);
}
