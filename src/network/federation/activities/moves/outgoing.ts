import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { startTransfers } from './transfer.ts';
import { profileTopic, type Publisher, type Trigger } from '../../delivery/outbox/publisher.ts';

/** Servers without a follower get the Move too, so that they can carry over blocks and mutes. */
export const movePublisher: Publisher<UserId> = {
  name: 'move',
  collect: ({ event, user }) =>
    event.type === 'AccountMoved'
      ? { sender: user, job: event.targetId, topic: profileTopic, broadcast: 'everyone', isState: true }
      : undefined,
  async write(targetId, { context, actor }) {
    const [user, target] = await Promise.all([viewerOf(context), targetId].map((id) => context.loaders.users.load(id)));
    if (user?.movedTo !== targetId || !target?.remote) return undefined;
    return { activity: { type: 'Move', to: [`${actor}/followers`], object: actor, target: target.remote.uri } };
  },
};

/** Moves the local followers of a local user. Those of a remote user wait for a Move. */
export const transferAfterMove: Trigger = ({ event, user }, services) => {
  if (event.type !== 'AccountMoved') return undefined;
  return findActorById(services.database, user).then((remote) =>
    remote ? undefined : startTransfers(services, { sourceId: user, targetId: event.targetId }),
  );
};
