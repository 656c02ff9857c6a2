import { randomBytes } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { Command } from '../../src/actors/decider.ts';
import { userIdOf, type UserId } from '../../src/events/ids.ts';
import { deriveChannelId } from '../../src/network/model/values/channel.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import type { Node } from '../../src/node/node.ts';
import { systemClock } from '../../src/platform/clock.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { storeRemoteActor } from './federation/remote-account.ts';

export interface DirectPost {
  readonly text?: string;
  /** The image has no files. */
  readonly hasMedia?: boolean;
  /** Makes it a post that was fetched or imported, with this date. */
  readonly historyAt?: number;
  readonly details?: object;
  /** The id of a channel, which is private unless `isOpen` is set. */
  readonly channel?: string;
  readonly isOpen?: boolean;
  readonly inReplyTo?: { readonly postId: string; readonly authorId: string };
}

/** It has no files. */
export const randomImage = () => ({ id: randomBytes(16).toString('hex'), width: 1, height: 1, animated: false, blurhash: '000000' });

/** Sends commands without a gateway, which is cheaper, and needs no peer for a remote user. Users are named by their handles. */
export function directWrites(node: Node) {
  const idOf = (handle: string) => userIdOf(handle as AccountKey, node.log.namespace);

  const send = (handle: string, command: object) => sendTo(idOf(handle), command);

  async function sendTo(id: UserId, command: object): Promise<void> {
    const { reply } = await node.commands.send(id, command as Command);
    // On a busy machine, the node sheds load, and tells its clients when to come back.
    if (reply.outcome === 'overloaded') return setTimeout(reply.retryAfterMs).then(() => sendTo(id, command));
    if (reply.outcome !== 'accepted') throw new Error(`${JSON.stringify(command)} to ${id}: ${JSON.stringify(reply)}`);
  }

  return {
    idOf,
    channelIdOf: (seed: string) => deriveChannelId(seed, node.log.namespace),
    send,
    sendTo,
    /** Creates `NAME@remote.example`. */
    addRemoteUser: (name: string) => send(`${name}@remote.example`, storeRemoteActor(name)),
    async post(handle: string, { text = 'Hello', hasMedia, historyAt, inReplyTo, channel, ...more }: DirectPost = {}): Promise<PostId> {
      const postId = newPostId(systemClock, node.random);
      const uri = `https://remote.example/posts/${postId}`;
      const details = {
        ...more.details,
        ...(handle.includes('@') && { remote: { uri, url: uri } }),
        ...(hasMedia && { media: [randomImage()] }),
      };
      const origin = historyAt === undefined ? { type: 'CreatePost' } : { type: 'ImportPost', history: { publishedAt: historyAt } };
      await send(handle, {
        ...origin,
        postId,
        text,
        inReplyTo,
        closed: false,
        ...(channel && { channel: { id: channel, ...(more.isOpen && { open: true }) } }),
        ...(Object.keys(details).length > 0 && { details }),
      });
      return postId;
    },
  };
}
