import { comparePositions, numberOf, placeOf, positionOf } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import type { NotificationList, NotificationRow } from './queries.ts';
import { connectionOf, pageRange, parseCursor, startOf, startOfLog } from '../../../gateway/connections.ts';
import { notificationEdge } from './queries.ts';
import type { PageArguments, Since } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';

/** More unread notifications are not counted. */
const unreadMax = 100;

interface Only {
  readonly only?: NotificationList | null;
}

export const notifications = {
  Query: {
    async notifications(_: unknown, args: { exceptGroups?: string[] | null } & Only & PageArguments & AtLeast, context: Context) {
      const { readModel, logId } = context.services;
      const viewerId = viewerOf(context);
      const range = pageRange(args, 'notifications', logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      const page = await readModel.notifications(viewerId, range, args.only ?? 'ALL', checkGroups(args.exceptGroups ?? []));
      return connectionOf(page, logId, notificationEdge);
    },

    async unreadNotifications(_: unknown, { only, atLeast }: Only & AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      return context.services.readModel.countNotifications(viewerId, await readMarkOf(context), unreadMax, only ?? 'ALL');
    },

    notificationsReadUpTo: (_: unknown, __: unknown, context: Context) => readMarkOf(context),
  },

  Mutation: {
    async markNotificationsRead(_: unknown, { upTo }: { upTo: string }, context: Context) {
      const { readMarks, logId } = context.services;
      await readMarks.set(viewerOf(context), placeOf(parseCursor('notifications', upTo, logId)).toString());
      return { userErrors: [] };
    },
  },

  Subscription: {
    notifications(_: unknown, args: Since, context: Context) {
      const { services } = context;
      return services.liveFeed.notifications(viewerOf(context), startOf(args, 'notifications', services));
    },
  },

  Notification: {
    id: ({ recipient, position }: NotificationRow) => `${numberOf(position)}-${recipient}`,
    post: ({ postId }: NotificationRow, _: unknown, { loaders }: Context) => (postId === null ? null : loaders.posts.load(postId)),
    group: ({ kind, postId }: NotificationRow) => (kind === 'LIKE' || kind === 'REPOST' ? `${kind}-${postId}` : null),
    isNew: async ({ position }: NotificationRow, { since }: Pick<Since, 'since'>, context: Context) =>
      comparePositions(position, startOf({ since: since ?? null }, 'notifications', context.services) ?? (await readMarkOf(context))) > 0,
  },
};

function checkGroups(groups: readonly string[]): readonly string[] {
  if (groups.length <= limits.pageSizeMax && groups.every((group) => /^(?:LIKE|REPOST)-[\da-f-]{36}$/.test(group))) return groups;
  throw badUserInput(`"exceptGroups" takes up to ${limits.pageSizeMax} values of Notification.group.`);
}

function readMarkOf(context: Context): Promise<Position> {
  const { readMarks, logId } = context.services;
  return context.loaders.once('read mark', async () => {
    const place = await readMarks.find(viewerOf(context));
    return place === null ? startOfLog(logId) : positionOf(logId, place);
  });
}

/** One of the viewer's own, by its id; null for any other id. */
export async function findNotification(id: string, { services, viewerId }: Context): Promise<NotificationRow | null> {
  const [, digits, recipient] = /^1(\d{17})-(.+)$/.exec(id) ?? [];
  if (digits === undefined || viewerId === null || recipient !== viewerId) return null;
  const position = positionOf(services.logId, digits);
  const older = { ...position, index: position.index - 1 };
  const findIn = async (list: NotificationList) => {
    const { rows } = await services.readModel.notifications(viewerId, { take: 'last', count: 1, before: older }, list);
    return rows.find((row) => comparePositions(row.position, position) === 0);
  };
  return (await findIn('ALL')) ?? (await findIn('STRANGERS')) ?? null;
}
