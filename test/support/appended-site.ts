import type { DomainEvent } from '../../src/events/event-types.ts';
import { userStreamOf, type UserId } from '../../src/events/ids.ts';
import type { PostCreated } from '../../src/network/content/posts/events.ts';
import { deriveChannelId, type ChannelRules } from '../../src/network/model/values/channel.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import { gql } from './graphql-client.ts';
import type { WholeSystem } from './whole-system.ts';

export interface Member {
  readonly id: UserId;
  readonly token: string;
}

export interface PostRef {
  readonly postId: PostId;
  readonly authorId: UserId;
}

export type AppendedSite = ReturnType<typeof appendedSite>;

/** Fills a site by appending to the log. Unlike commands, that can write thousands of events at once, and those that only a race causes. */
export function appendedSite(system: WholeSystem) {
  const { log, clock, random } = system.node;

  async function append(user: UserId, event: DomainEvent, ...more: DomainEvent[]): Promise<void> {
    const stream = userStreamOf(user);
    await log.append(stream, await log.head(stream), { events: [event, ...more], time: Math.round(clock.now()) });
  }

  const idAt = (time: number) => newPostId({ ...clock, now: () => time }, random);

  return {
    append,
    /** The id of a post that was written at this time. */
    idAt,
    /** Registration must be open. */
    async register(handle: string): Promise<Member> {
      const document = 'mutation ($input: RegisterInput!) { register(input: $input) { token user { id } } }';
      const { token, user } = (await gql(system.urls[0], document, { input: { handle, password: 'correct horse' } })).register;
      return { id: user.id, token };
    },
    async post(authorId: UserId, more: Partial<PostCreated> = {}): Promise<PostRef> {
      const event = { type: 'PostCreated', postId: newPostId(clock, random), text: 'Hello', ...more } as const;
      await append(authorId, event);
      return { postId: event.postId, authorId };
    },
    /** Writes posts that are in no timeline, and has `user` like them. Their ids are greater than those of all earlier posts. */
    async likeNewPosts(user: UserId, authorId: UserId, count: number): Promise<void> {
      for (let left = count; left > 0; left -= 50) {
        const ids = Array.from({ length: Math.min(left, 50) }, () => idAt(Math.ceil(clock.now()) + 1));
        const appendEach = (to: UserId, [first, ...more]: DomainEvent[]) => append(to, first!, ...more);
        await appendEach(
          authorId,
          ids.map((postId) => ({ type: 'PostCreated', postId, text: 'Filler', history: {} })),
        );
        await appendEach(
          user,
          ids.map((postId) => ({ type: 'PostLiked', postId, authorId })),
        );
      }
    },
    async createChannel(name: string, access: ChannelRules['access']): Promise<UserId> {
      const id = deriveChannelId(name, log.namespace);
      const lock = access === 'OPEN' ? [] : [{ type: 'AccountLocked' } as const];
      await append(id, { type: 'ChannelCreated', access, posting: 'MEMBERS' }, { type: 'ProfileChanged', name }, ...lock);
      return id;
    },
    /** Follows a private account, or joins a channel. */
    async join(user: UserId, followeeId: UserId): Promise<void> {
      await append(user, { type: 'UserFollowed', followeeId });
      await append(followeeId, { type: 'FollowerAccepted', followerId: user });
    },
  };
}
