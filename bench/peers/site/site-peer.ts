import type { SiteData } from '../../traffic/site-data.ts';
import type { Network, Peer, User } from '../peer.ts';

/** A conventional implementation of the website's operations. Each is served by `resolvers.ts`. Lists are newest first. */
export interface SitePeer extends Pick<Peer, 'findSession' | 'close'> {
  load(data: SiteData & Pick<Network, 'sessions'>): Promise<void>;
  home(viewer: string, count: number): Promise<readonly EntryRow[]>;
  /** In any order. */
  posts(viewer: string, numbers: readonly string[]): Promise<readonly PostRow[]>;
  /** Returns a post's ancestors, the post and up to `count` descendants, in the order of their paths. */
  thread(viewer: string, number: string, count: number): Promise<readonly ThreadRow[]>;
  notifications(viewer: string, count: number): Promise<readonly NotificationRow[]>;
  readonly writes?: SiteWrites;
}

/** Each resolves when the change is on disk. */
export interface SiteWrites {
  like(viewer: string, id: string): Promise<{ readonly id: string; readonly likeCount: number }>;
  follow(viewer: string, handle: string): Promise<User & { readonly followerCount: number }>;
  createPost(viewer: string, input: NewPost): Promise<PostRow>;
}

export interface NewPost {
  readonly text: string;
  readonly inReplyTo?: string;
  readonly commandId?: string;
}

export interface PostRow {
  readonly id: string;
  /** The numbers from the thread's first post down to this one, separated by slashes. */
  readonly path: string;
  readonly text: string;
  readonly created_at: Date;
  readonly reply_count: number;
  readonly repost_count: number;
  readonly like_count: number;
  readonly liked: boolean;
  readonly reposted: boolean;
  readonly author_id: string;
  readonly handle: string;
  readonly name: string;
  readonly followed: boolean;
  readonly parent_id: string | null;
  readonly parent_author_id: string | null;
  readonly parent_handle: string | null;
  readonly parent_name: string | null;
}

export interface ThreadRow extends PostRow {
  /** The replies at every depth, if the post starts the thread. */
  readonly thread_reply_count: number;
}

export interface EntryRow extends PostRow {
  readonly entry: string;
  readonly reposter_handle: string | null;
  readonly reposter_name: string | null;
}

/** The peers group a user's newest notifications on each read. */
export const [groupedKinds, groupPeriodMs, groupedRowsMax, actorsMax] = [['LIKE', 'REPOST', 'FOLLOW'], 12 * 3_600_000, 1_000, 8];

/** A group, with the fields of its newest member. */
export type NotificationRow = (PostRow | { readonly id: null }) & {
  readonly entry: string;
  readonly kind: string;
  readonly notified_at: Date;
  readonly is_new: boolean;
  readonly member_count: number;
  /** The newest `actorsMax`. */
  readonly actors: readonly (readonly [id: string, handle: string, name: string, isFollowed: boolean])[];
  readonly parent_text: string | null;
};

export const numberOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Nearest first. */
export const ancestorsOf = (path: string): string[] => path.split('/').toReversed().slice(1);
