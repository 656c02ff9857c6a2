import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ChannelLink } from './queries.ts';
import { joinChannelByLink, previewChannelLink, type ChannelLinkPreview } from './service/join.ts';
import { channelLinkUrl, createChannelLink, getSignUpsLeft, listChannelLinks, listLinkUsers, revokeChannelLink } from './service/manage.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelLink: ChannelLink;
    ChannelLinkPreview: ChannelLinkPreview;
    ChannelLinkPayload: Payload & { readonly link?: ChannelLink };
  }
}

export const resolvers = {
  Query: { channelLink: (_, { code }, context) => previewChannelLink(context, code) },
  Mutation: {
    createChannelLink: (_, { input }, context) => toPayload(createChannelLink(context, input)),
    revokeChannelLink: (_, { input }, context) => toPayload(revokeChannelLink(context, input)),
    joinChannelByLink: (_, { input }, context) => toPayload(joinChannelByLink(context, input)),
  },
  Channel: { links: (channel, _, context) => listChannelLinks(context, channel) },
  ChannelLink: {
    url: (link, _, { clientInfo }) => channelLinkUrl(link, clientInfo.publicUrl),
    usedBy: (link, _, context) => listLinkUsers(context, link),
    signUpsLeft: (link, _, context) => getSignUpsLeft(context, link),
    createdBy: ({ creatorId }, _, { loaders }) => creatorId && loaders.users.load(creatorId),
  },
  ChannelLinkPreview: { createdBy: ({ creatorId }, _, { loaders }) => creatorId && loaders.users.load(creatorId) },
} satisfies Resolvers;
