import type { Publisher, Outgoing } from '../../delivery/outbox/publisher.ts';
import { unknownFollowUri } from './followers.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { ActorDetails } from '../../stores/actors/events.ts';
import { userStreamOf, type UserId } from '../../../../events/ids.ts';
import { isRemoteHandle } from '../../../../text/addresses.ts';

/** Rejects the follows of a remote account that an operator has deleted here. Its server still has them, and only the log has its address. */
export const deletedFollowerPublisher: Publisher<string> = {
  name: 'deleted follower',
  collect: ({ event, user }, services) =>
    event.type === 'AccountDeleted' && event.byOperator ? findRejections(services, user) : undefined,
  async write(followerUri, { actor }) {
    const object = { id: unknownFollowUri(followerUri), type: 'Follow', actor: followerUri, object: actor };
    // The account may be gone on its own server too.
    return { activity: { type: 'Reject', to: [followerUri], object }, ifRefused: 'insist-if-found' };
  },
};

async function findRejections({ systemStreams }: FederatingServices, userId: UserId): Promise<Outgoing<string>[]> {
  const followees = new Set<UserId>();
  let actor: ActorDetails | undefined;
  for await (const commits of systemStreams.log.read(userStreamOf(userId)))
    for (const event of commits.flatMap(({ events }) => events)) {
      if (event.type === 'UserRegistered' && !isRemoteHandle(event.handle)) return [];
      if (event.type === 'RemoteActorChanged') actor = event.actor ?? actor;
      else if (event.type === 'UserFollowed') followees.add(event.followeeId);
      else if (event.type === 'UserUnfollowed') followees.delete(event.followeeId);
    }
  if (actor === undefined) return [];
  const { inbox, shown } = actor;
  return [...followees].map((sender) => ({ sender, job: shown.uri, inbox, isRetraction: true, endsFollow: true }));
}
