import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findActivityUri, replaceActivity } from '../../delivery/ledger/queries.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';
import type { FederatingServices } from '../../server/services.ts';

const followsOf = `(select follower, followee, followed_at from ${live}.follows
  union all select follower, followee, followed_at from ${live}.follow_requests) pair where followee = $1`;

/** Sends the Follow of each local follower again, or `only` that of one. It is for a server that cannot be asked whom it counts. */
export async function restateFollows(services: FederatingServices, followee: UserId, only?: UserId): Promise<void> {
  const text = `select follower from ${followsOf} and follower = coalesce($2, follower)`;
  const followers = await services.database.query<{ follower: UserId }>({ text, values: [followee, only ?? null] });
  const common = { job: followee, topic: `Follow ${followee}`, to: [followee], isState: true };
  await enqueueActivities(services, restatedFollowPublisher, ...followers.map(({ follower }) => ({ ...common, sender: follower })));
}

/** It keeps the id and the date, so a server that has the follow sees a duplicate. Hollo accepts an Undo only for the first id. */
export const restatedFollowPublisher: Publisher<UserId> = {
  name: 'restated follow',
  collect: () => undefined,
  async write(followeeId, { services: { database }, context, actor, id: newId }) {
    const subject = { userId: viewerOf(context), kind: 'Follow', target: followeeId };
    const text = `select followed_at::float8 as time from ${followsOf} and follower = $2`;
    const [follow] = await database.query<{ time: number }>({ text, values: [followeeId, subject.userId] });
    const followee = await findActorById(database, followeeId);
    if (follow === undefined || followee === undefined) return undefined;
    const id = (await findActivityUri(database, subject)) ?? newId;
    await replaceActivity(database, { actorUri: actor, uri: id }, subject);
    return { activity: { id, type: 'Follow', published: toIsoTime(follow.time), to: [followee.uri], object: followee.uri } };
  },
};
