// Generated from fragments.graphql by `npm run generate`. Do not edit.

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type Interaction = 'LIKE' | 'REPLY' | 'REPOST';

export type PlaybackType = 'AUDIO' | 'VIDEO';

export type PostVisibility = 'CHANNEL' | 'FOLLOWERS' | 'PUBLIC' | 'UNLISTED';

export type QuotePolicy = 'EVERYBODY' | 'FOLLOWERS' | 'NOBODY';

export type QuoteState = 'REVOKED' | 'SHOWN' | 'UNAVAILABLE';

export type Role = 'MODERATOR' | 'OPERATOR';

export type Author = {
  readonly id: string;
  readonly handle: string;
  readonly name: string;
  readonly avatar: { readonly previewUrl: string } | null;
  readonly remote: {
    readonly url: string;
    readonly emojis: ReadonlyArray<{ readonly shortcode: string; readonly staticUrl: string }>;
  } | null;
  readonly viewerFollows: boolean;
  readonly viewerBlocks: boolean;
  readonly viewerMutes: boolean;
};
export const authorFragment = "fragment Author on User{id handle name avatar{previewUrl}remote{url emojis{shortcode staticUrl}}viewerFollows viewerBlocks viewerMutes}";

export type User = Author & { readonly locked: boolean; readonly viewerRequested: boolean };
export const userFragment = "fragment User on User{...Author locked viewerRequested}";

export type RemoteOrigin = {
  readonly url: string;
  readonly emojis: ReadonlyArray<{ readonly shortcode: string; readonly staticUrl: string }>;
};
export const remoteOriginFragment = "fragment RemoteOrigin on RemoteOrigin{url emojis{shortcode staticUrl}}";

export type ListedUser = User & { readonly bio: string; readonly followsViewer: boolean };
export const listedUserFragment = "fragment ListedUser on User{...User bio followsViewer}";

export type Profile = User & {
  readonly bio: string;
  readonly bot: boolean;
  readonly fields: ReadonlyArray<{ readonly name: string; readonly value: string }>;
  readonly movedTo: { readonly handle: string } | null;
  readonly header: { readonly url: string; readonly description: string | null } | null;
  readonly createdAt: string;
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
  readonly followsViewer: boolean;
  readonly viewerBlocksDomain: boolean;
  readonly staffRole: Role | null;
  readonly pinnedPosts: ReadonlyArray<{ readonly id: string }>;
};
export const profileFragment = "fragment Profile on User{...User bio bot fields{name value}movedTo{handle}header{url description}createdAt postCount followerCount followingCount followsViewer viewerBlocksDomain staffRole pinnedPosts{id}}";

export type Relationship = {
  readonly handle: string;
  readonly locked: boolean;
  readonly viewerRequested: boolean;
  readonly viewerFollows: boolean;
  readonly viewerBlocks: boolean;
  readonly viewerMutes: boolean;
  readonly viewerMutesUntil: string | null;
  readonly followerCount: number;
  readonly viewerFollowOptions: { readonly notify: boolean; readonly hideReposts: boolean } | null;
};
export const relationshipFragment = "fragment Relationship on User{handle locked viewerRequested viewerFollows viewerBlocks viewerMutes viewerMutesUntil followerCount viewerFollowOptions{notify hideReposts}}";

export type Media = {
  readonly url: string;
  readonly previewUrl: string;
  readonly remoteUrl: string | null;
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  readonly loops: boolean;
  readonly description: string | null;
  readonly focus: { readonly x: number; readonly y: number } | null;
  readonly blurhash: string;
  readonly playback: { readonly type: PlaybackType; readonly url: string; readonly seconds: number } | null;
};
export const mediaFragment = "fragment Media on Media{url previewUrl remoteUrl width height animated loops description focus{x y}blurhash playback{type url seconds}}";

export type PostContent = {
  readonly id: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly editedAt: string | null;
  readonly quotePolicy: QuotePolicy;
  readonly viewerForbiddenInteractions: ReadonlyArray<Interaction>;
  readonly viewerFilters: ReadonlyArray<{
    readonly title: string;
    readonly action: FilterAction;
    readonly contexts: ReadonlyArray<FilterContext>;
  }>;
  readonly language: string | null;
  readonly remote: {
    readonly url: string;
    readonly emojis: ReadonlyArray<{ readonly shortcode: string; readonly staticUrl: string }>;
  } | null;
  readonly media: ReadonlyArray<Media>;
  readonly linkPreview: {
    readonly url: string;
    readonly title: string;
    readonly description: string;
    readonly image: { readonly previewUrl: string; readonly width: number; readonly height: number } | null;
  } | null;
  readonly poll: {
    readonly options: ReadonlyArray<{ readonly text: string; readonly voteCount: number | null }>;
    readonly multiple: boolean;
    readonly changeable: boolean;
    readonly endsAt: string;
    readonly endless: boolean;
    readonly ended: boolean;
    readonly voterCount: number;
    readonly viewerChoices: ReadonlyArray<number>;
    readonly changedAfterVoting: boolean;
  } | null;
  readonly quote: {
    readonly state: QuoteState;
    readonly post: {
      readonly id: string;
      readonly url: string;
      readonly createdAt: string;
      readonly text: string;
      readonly contentWarning: string | null;
      readonly sensitive: boolean;
      readonly editedAt: string | null;
      readonly viewerFilters: ReadonlyArray<{
        readonly title: string;
        readonly action: FilterAction;
        readonly contexts: ReadonlyArray<FilterContext>;
      }>;
      readonly poll: { readonly ended: boolean } | null;
      readonly media: ReadonlyArray<{
        readonly previewUrl: string;
        readonly description: string | null;
        readonly playback: { readonly type: PlaybackType } | null;
      }>;
      readonly author: { readonly handle: string; readonly name: string };
    } | null;
  } | null;
};
export const postContentFragment = "fragment PostContent on Post{id text contentWarning sensitive editedAt quotePolicy viewerForbiddenInteractions viewerFilters{title action contexts}language remote{url emojis{shortcode staticUrl}}media{...Media}linkPreview{url title description image{previewUrl width height}}poll{options{text voteCount}multiple changeable endsAt endless ended voterCount viewerChoices changedAfterVoting}quote{state post{id url createdAt text contentWarning sensitive editedAt viewerFilters{title action contexts}poll{ended}media{previewUrl description playback{type}}author{handle name}}}}";

export type Post = PostContent & {
  readonly id: string;
  readonly url: string;
  readonly createdAt: string;
  readonly visibility: PostVisibility;
  readonly isReply: boolean;
  readonly replyCount: number;
  readonly repostCount: number;
  readonly likeCount: number;
  readonly reactions: ReadonlyArray<{ readonly emoji: string; readonly count: number }>;
  readonly viewerReaction: string | null;
  readonly viewerReposted: boolean;
  readonly viewerBookmarked: boolean;
  readonly inReplyTo: {
    readonly id: string;
    readonly url: string;
    readonly author: { readonly handle: string; readonly name: string };
  } | null;
  readonly channel: {
    readonly id: string;
    readonly name: string;
    readonly access: ChannelAccess;
    readonly viewerRole: ChannelRole;
  } | null;
  readonly author: Author;
};
export const postFragment = "fragment Post on Post{id url createdAt visibility isReply ...PostContent replyCount repostCount likeCount reactions{emoji count}viewerReaction viewerReposted viewerBookmarked inReplyTo{id url author{handle name}}channel{id name access viewerRole}author{...Author}}";

export type PageInfo = {
  readonly hasNextPage: boolean;
  readonly endCursor: string | null;
  readonly position: string;
};
export const pageInfoFragment = "fragment PageInfo on PageInfo{hasNextPage endCursor position}";

export type UserPage = {
  readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: ListedUser }>;
  readonly pageInfo: PageInfo;
};
export const userPageFragment = "fragment UserPage on UserConnection{edges{cursor node{...ListedUser}}pageInfo{...PageInfo}}";
