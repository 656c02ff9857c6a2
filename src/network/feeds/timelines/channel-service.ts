import { pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { resumePosition, type ResumeArguments } from '../../../gateway/cursors.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { canRead, findCurrentView } from '../../content/channels/service/access.ts';
import { emptyConnection, viewerCanRead } from '../../content/channels/service/read.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import type { ChannelRow } from '../../model/values/channel.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { parseFilter, type FilterInput } from './filters/filter.ts';
import type { CountsOption } from './service.ts';
import type { PostStream } from './subscriptions/live-feed.ts';

/** A channel's posts, or an empty page if the viewer cannot read them. */
export async function getChannelTimeline(
  context: Context,
  channel: ChannelRow,
  input: PageArguments & FilterInput & { readonly replies?: boolean | null },
  { counts = true }: CountsOption = {},
): Promise<Connection<PostRow>> {
  const { services, loaders, viewerId } = context;
  const range = pageRange(input, `user/${channel.id}`, services.logId);
  const filter = parseFilter(input);
  if (!(await viewerCanRead(context, channel))) return emptyConnection(context);
  const tab = input.replies || input.onlyMedia ? 'all' : 'threads';
  return withoutMutedWords(context, 'home', range, (part) =>
    services.timelinePages.channel(viewerId, channel.id, tab, part, counts && loaders, filter),
  );
}

/** @throws BAD_USER_INPUT */
export async function watchChannelTimeline(
  context: Context,
  input: ResumeArguments & FilterInput & { readonly id: string },
  { counts }: CountsOption = {},
): Promise<PostStream> {
  const { services, viewerId } = context;
  const { id } = await requireReadable(context, input.id);
  return services.liveFeed.userTimeline(viewerId, id, resumePosition(input, `user/${id}`, services), counts, parseFilter(input));
}

async function requireReadable(context: Context, id: string): Promise<ChannelRow> {
  const view = await findCurrentView(context, id);
  if (!view || !canRead(view.channel, view.role)) throw badUserInput(serverMessage('error.channelNotFound'));
  return view.channel;
}
