import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findCurrentFollow, followsAndRequests } from '../../delivery/ledger/current-follow.ts';
import { deriveUri, followChange } from '../../delivery/ledger/publisher.ts';
import { findActivityUri, replaceActivity } from '../../delivery/ledger/queries.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';
import type { FederatingServices } from '../../server/services.ts';

/** Sends the Follow of each local follower again, or `only` that of one. It is for a server that cannot be asked whom it counts. */
export async function restateFollows(services: FederatingServices, followee: UserId, only?: UserId): Promise<void> {
  const text = `select follower from ${followsAndRequests} where followee = $1 and follower = coalesce($2, follower)`;
  const followers = await services.database.query<{ follower: UserId }>({ text, values: [followee, only ?? null] });
  const common = { job: followee, topic: `Follow ${followee}`, to: [followee], isState: true };
  await enqueueActivities(services, restatedFollowPublisher, ...followers.map(({ follower }) => ({ ...common, sender: follower })));
}

/** It keeps the id and the date, so a server that has the follow sees a duplicate. Hollo accepts an Undo only for the first id. */
export const restatedFollowPublisher: Publisher<UserId> = {
  name: 'restated follow',
  collect: () => undefined,
  async write(followeeId, { services: { database }, context, actor }) {
    const subject = { userId: viewerOf(context), kind: 'Follow', target: followeeId };
    const follow = await findCurrentFollow(database, subject.userId, followeeId);
    const followee = await findActorById(database, followeeId);
    if (follow === undefined || followee === undefined) return undefined;
    // The ledger may still be being rebuilt. It would replace a new id, and a Reject that names that one would then look outdated.
    const { job } = followChange(subject.userId, followeeId, true);
    const id = (await findActivityUri(database, subject)) ?? deriveUri(actor, subject.userId, job, follow);
    await replaceActivity(database, { actorUri: actor, uri: id }, subject);
    return { activity: { id, type: 'Follow', published: toIsoTime(follow.time), to: [followee.uri], object: followee.uri } };
  },
};
