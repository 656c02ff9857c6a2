import { resolveIf } from '../../../gateway/graphql/site-resolver.ts';
import { type ChannelRow, channelUrl } from '../../model/values/channel.ts';
import { type Connection, pageRange } from '../../../gateway/connections.ts';
import { type Payload, toPayload } from '../../model/graphql/payload.ts';
import type { UserId } from '../../../events/ids.ts';
import {
  getChannel,
  listChannels,
  countPendingChannels,
  getMembership,
  countMembers,
  listMembers,
  showsDetails,
  getRoleInChannel,
  getOwner,
  getInviter,
} from './service/read.ts';
import { listOwnChannelPosts, pinChannelPost, listChannelPins } from './service/posts.ts';
import { mayCreateChannels, setChannelCreators } from './service/creators.ts';
import { createChannel, updateChannel, deleteChannel } from './service/manage.ts';
import { joinChannel, leaveChannel, setChannelOptions } from './service/membership.ts';
import { setChannelRole } from './service/roles.ts';
import { getRolesOf, type UserRole } from './mentions/service.ts';
import { findRestoredChannels } from './restored/service.ts';
import { channelCreators } from './setting.ts';
import { loadChannel, isStaff, mayStartThread } from './service/access.ts';
import { getExternalId } from '../../identity/external-users/service/read.ts';
import { isMember } from './role-queries.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getShownName } from './service/shown-name.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Channel: ChannelRow;
    EvidenceChannel: ChannelRow;
    ChannelConnection: Connection<ChannelRow>;
    ChannelUserRole: UserRole;
    ChannelPayload: Payload & { readonly channelId?: UserId };
  }
}

export const resolvers = {
  Query: {
    channel: (_, args, context) => getChannel(context, args),
    channels: (_, args, context) => listChannels(context, args),
    ownChannelPosts: (_, args, context) => listOwnChannelPosts(context, args),
    pendingChannelCount: (_, args, context) => countPendingChannels(context, args),
    restoredChannels: (_, __, context) => findRestoredChannels(context),
    mayCreateChannels: (_, __, context) => mayCreateChannels(context),
  },
  Mutation: {
    createChannel: (_, { input }, context) => toPayload(createChannel(context, input)),
    updateChannel: (_, { input }, context) => toPayload(updateChannel(context, input)),
    deleteChannel: (_, { input }, context) => toPayload(deleteChannel(context, input)),
    joinChannel: (_, { input }, context) => toPayload(joinChannel(context, input)),
    leaveChannel: (_, { input }, context) => toPayload(leaveChannel(context, input)),
    setChannelOptions: (_, { input }, context) => toPayload(setChannelOptions(context, input)),
    setChannelRole: (_, { input }, context) => toPayload(setChannelRole(context, input)),
    pinChannelPost: (_, { input }, context) => toPayload(pinChannelPost(context, input)),
    async setChannelCreators(_, { creators }, context) {
      await setChannelCreators(context, creators);
      return { about: await context.services.about.read(), userErrors: [] };
    },
  },
  About: {
    channelCreators: (_, __, { services }) => services.settings.current(channelCreators),
  },
  Post: {
    channel: resolveIf(
      (post) => post.channel,
      ({ channel }, _, context) => loadChannel(context, channel!.id),
      () => null,
    ),
  },
  ScheduledPost: {
    channel: ({ details: { channel } }, _, context) => channel && loadChannel(context, channel.id),
  },
  Evidence: {
    channel: ({ channel }, _, context) => channel && loadChannel(context, channel.id),
  },
  EvidenceChannel: {
    url: ({ id }, _, { clientInfo }) => channelUrl(clientInfo.publicUrl, id),
  },
  Channel: {
    externalId: ({ id }, _, context) => getExternalId(context, id),
    name: (channel, _, context) => getShownName(context, channel),
    description: async (channel, _, context) => ((await showsDetails(context, channel)) ? channel.description : ''),
    picture: async (channel, _, context) => (channel.picture && (await showsDetails(context, channel)) ? channel.picture : null),
    url: ({ id }, _, { clientInfo }) => channelUrl(clientInfo.publicUrl, id),
    suspendedBy: async (channel, _, context) =>
      channel.status === 'SUSPENDED' && (await isStaff(context)) ? (await getMembership(context, channel)).moderatedBy : null,
    memberCount: (channel, _, context) => countMembers(context, channel),
    hasManager: async (channel, _, context) => (await getMembership(context, channel)).hasManager,
    notifyDefault: async (channel, _, context) => (await getMembership(context, channel)).notifyDefault,
    requestCount: async (channel, _, context) => (await getMembership(context, channel)).requestCount,
    viewerRole: (channel, _, context) => getRoleInChannel(context, channel),
    owner: (channel, _, context) => getOwner(context, channel),
    viewerIsOwner: async (channel, _, context) =>
      context.viewerId !== null && (await getMembership(context, channel)).ownerId === context.viewerId,
    viewerInvitedBy: (channel, _, context) => getInviter(context, channel),
    viewerMayPost: async (channel, _, context) => mayStartThread({ channel, ...(await getMembership(context, channel)) }),
    async viewerOptions(channel, _, context) {
      const { role, notify, hideReposts } = await getMembership(context, channel);
      return isMember(role) ? { notify, hideFromHome: hideReposts } : null;
    },
    async pinnedPosts(channel, args, context) {
      const { count } = pageRange(args, 'pins', context.services.logId);
      return (await listChannelPins(context, channel)).slice(0, count);
    },
    members: (channel, args, context) => listMembers(context, channel, args),
    rolesOf: (channel, { users }, context) => getRolesOf(context, channel, users),
  },
  ChannelPayload: {
    channel: ({ channelId, position }, _, context) => (channelId ? getChannel(context, { id: channelId, atLeast: position }) : null),
  },
} satisfies Resolvers;
