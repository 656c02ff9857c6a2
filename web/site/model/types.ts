export interface PersonName {
  readonly handle: string;
  readonly name: string;
}

export interface Person extends PersonName {
  readonly id: string;
  readonly avatar: Pick<Media, 'previewUrl'> | null;
  readonly viewerFollows: boolean;
  readonly locked?: boolean;
  readonly viewerRequested?: boolean;
  readonly viewerBlocks: boolean;
  readonly viewerMutes: boolean;
  readonly viewerMutesUntil?: string | null;
}

export interface Profile extends Person {
  /** Absent in what an older page has kept. */
  readonly pinnedPosts?: readonly { readonly id: string }[];
  readonly bio: string;
  readonly header: Pick<Media, 'url' | 'description'> | null;
  readonly createdAt: string;
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
  readonly followsViewer: boolean;
}

/** A person in a list. */
export interface ListedPerson extends Person {
  readonly bio: string;
  readonly followsViewer: boolean;
}

export interface Post {
  readonly id: string;
  readonly url: string;
  readonly text: string;
  readonly media: readonly Media[];
  readonly createdAt: string;
  readonly contentWarning: string | null;
  readonly viewerFilters?: readonly FilterMatch[];
  readonly sensitive: boolean;
  readonly language: string | null;
  readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';
  readonly isReply: boolean;
  readonly editedAt?: string | null;
  readonly quote?: Quote | null;
  readonly poll?: Poll | null;
  readonly replyCount: number;
  readonly repostCount: number;
  readonly likeCount: number;
  readonly viewerLikes: boolean;
  readonly viewerReposted: boolean;
  readonly viewerBookmarked: boolean;
  readonly inReplyTo: { readonly id: string; readonly url: string; readonly author: PersonName } | null;
  readonly author: Person;
}

export interface Quote {
  readonly state: 'SHOWN' | 'REVOKED' | 'UNAVAILABLE';
  readonly post: QuotedPost | null;
}

export interface QuotedPost extends Pick<
  Post,
  'id' | 'url' | 'createdAt' | 'text' | 'contentWarning' | 'sensitive' | 'editedAt' | 'viewerFilters'
> {
  readonly media: readonly Pick<Media, 'previewUrl' | 'description'>[];
  readonly poll?: Pick<Poll, 'ended'> | null;
  readonly author: PersonName;
}

export interface Poll {
  readonly options: readonly { readonly text: string; readonly voteCount: number | null }[];
  readonly multiple: boolean;
  readonly endsAt: string;
  readonly ended: boolean;
  readonly voterCount: number;
  readonly changedAfterVoting: boolean;
  readonly viewerChoices: readonly number[];
}

export interface PollInput {
  readonly options: readonly string[];
  readonly seconds: number;
  readonly multiple?: boolean;
  readonly hidesTotals?: boolean;
}

export interface Media {
  readonly url: string;
  /** Small, and never animated. */
  readonly previewUrl: string;
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  readonly description: string | null;
  /** What stays in view when it is cut: from -1 to 1, to the right and upwards. */
  readonly focus: { readonly x: number; readonly y: number } | null;
  readonly blurhash: string;
}

/** An entry of a timeline, as the API gives it. */
export interface Edge {
  readonly cursor: string;
  readonly repostedBy: PersonName | null;
  readonly node: Post;
}

export interface Notification {
  readonly id: string;
  readonly kind: 'FOLLOW' | 'FOLLOW_REQUEST' | 'MENTION' | 'REPLY' | 'CONVERSATION' | 'REPOST' | 'LIKE' | 'QUOTE' | 'EDIT' | 'POLL';
  readonly group: string | null;
  readonly isNew: boolean;
  readonly createdAt: string;
  readonly actor: Person;
  readonly post: Post | null;
}

export interface Page<E> {
  readonly edges: readonly E[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null; readonly position: string };
}

export type FilterContext = 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD' | 'ACCOUNT';

export interface FilterMatch {
  readonly title: string;
  readonly action: 'WARN' | 'HIDE';
  readonly contexts: readonly FilterContext[];
}

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';
