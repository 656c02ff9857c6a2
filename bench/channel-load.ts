import { userIdOf, type UserId } from '../src/events/ids.ts';
import { deriveChannelId } from '../src/network/model/values/channel.ts';
import { newPostId } from '../src/network/model/values/post-id.ts';
import type { Node } from '../src/node/node.ts';
import type { AccountKey } from '../src/platform/handle.ts';
import { forEach, handles, sendTo } from './fill.ts';

export interface ChannelSite {
  /** The ids of a channel with ten members and of the large one. The `writers` are members of both. */
  readonly small: string;
  readonly large: string;
  readonly writers: readonly string[];
  /** One group follows 20 accounts, and the other is in 20 channels. Their home timelines have the same texts by the same authors. */
  readonly followers: readonly string[];
  readonly members: readonly string[];
}

const [sources, postsPerSource, readers] = [20, 50, 100];

/** Fills an empty system. Every channel is private. */
export async function addChannels(
  node: Node,
  { memberCount, texts }: { memberCount: number; texts: readonly string[] },
): Promise<ChannelSite> {
  const { namespace } = node.log;
  const idOf = (handle: AccountKey) => userIdOf(handle, namespace);
  const send = sendTo.bind(null, node);
  async function createChannel(name: string, joining: readonly AccountKey[]): Promise<UserId> {
    const id = deriveChannelId(name, namespace);
    await send(id, { type: 'CreateChannel', profile: { name }, access: 'APPROVAL', posting: 'MEMBERS' });
    await forEach(joining.map(idOf), async (userId) => {
      await send(userId, { type: 'FollowUser', followeeId: id });
      await send(id, { type: 'SetChannelRole', userId, role: 'MEMBER', absent: [], isWaiting: true });
    });
    return id;
  }

  const crowd = handles('crowd', memberCount);
  const [authors, followers, members] = [handles('author', sources), handles('follower', readers), handles('member', readers)];
  await forEach([...crowd, ...authors, ...followers, ...members], (handle) =>
    send(idOf(handle), { type: 'RegisterUser', handle, name: handle, passwordHash: '!' }),
  );
  const writers = crowd.slice(0, 10);
  const [small, large] = [await createChannel('small', writers), await createChannel('large', crowd)];

  const channels: UserId[] = [];
  for (const author of authors) {
    channels.push(await createChannel(`Club of ${author}`, [author, ...members]));
    await forEach(followers, (follower) => send(idOf(follower), { type: 'FollowUser', followeeId: idOf(author) }));
  }
  for (let index = 0; index < sources * postsPerSource; index++) {
    const [author, id, text] = [idOf(authors[index % sources]!), channels[index % sources]!, texts[index % texts.length]!];
    for (const audience of [{}, { channel: { id } }])
      await send(author, { type: 'CreatePost', postId: newPostId(node.clock, node.random), text, ...audience });
  }
  return { small, large, writers, followers, members };
}
