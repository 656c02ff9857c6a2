import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import { clockSkewMsMax, idTimestamp, type PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { MessageId } from '../../../messaging/direct-messages/events.ts';
import type { Pending } from './queue.ts';
import { shortHash } from '../../stores/actors/commands.ts';

/** Turns events into activities in two steps, so that the queue holds no content and never sends what has been deleted since. */
export interface Publisher<Job> {
  /** Stored in the queue. */
  readonly name: string;
  /** The activity is written for each server, instead of once for all. */
  readonly variesByHost?: true;
  /** Runs after the read model has applied the event. It sees the events of local and remote users, and may see one twice. */
  collect(logged: Logged, services: FederatingServices): MaybePromise<Outgoing<Job> | readonly Outgoing<Job>[] | undefined>;
  /**
   * Returns undefined if there is no longer anything to send. Retractions and state are collected again after the queue was lost, so they must
   * not undo what has happened since.
   */
  write(job: Job, writing: Writing): Promise<Written | undefined>;
  /** Fills a lost ledger. It sees each past event before `collect` does. */
  remember?(logged: Logged, services: FederatingServices): Promise<void> | undefined;
}

export interface Logged {
  readonly event: DomainEvent;
  readonly user: UserId;
  readonly place: number;
  readonly time: number;
}

/** The queue ignores senders who are remote, and recipients who are local. */
export interface Outgoing<Job> {
  /** Null for the server's actor. */
  readonly sender: UserId | null;
  readonly job: Job;
  readonly to?: readonly UserId[];
  /** For a recipient whose account no longer exists here. */
  readonly inbox?: string;
  /** While an activity waits for a retry, so do its sender's later ones on the same topic. By default, it shares its topic with no other job. */
  readonly topic?: string;
  /** `followers` adds the sender's followers, and `everyone` also the servers that received something earlier. Both use shared inboxes. */
  readonly broadcast?: 'followers' | 'everyone';
  /** It takes something back, so it is sent even for a user who is suspended, deleted or local-only, and outlasts every interruption. */
  readonly isRetraction?: boolean;
  /** For a retraction: until it has left the queue, the server gets none of the sender's followers-only posts. */
  readonly endsFollow?: boolean;
  /** For a retraction: when its object was created. A server that was already cut off then has no copy. */
  readonly objectCreatedAt?: number;
  /** The direct message whose sender is shown that this activity was not delivered. */
  readonly messageId?: MessageId;
  /**
   * It brings the server up to date on a follow, a profile or a post. It outlasts every interruption, and replaces a waiting delivery of the same
   * job. An activity that is neither this nor a retraction is news, which an interruption can drop.
   */
  readonly isState?: boolean;
  /** For state: the post that it concerns. A server does not get it if one interruption has hidden the post from it all along. */
  readonly postId?: PostId;
}

export interface Writing {
  readonly services: FederatingServices;
  /** Reads as the sender. */
  readonly context: Context;
  /** The sender's URI. */
  readonly actor: string;
  /** The receiving server. Use it only with `variesByHost`. */
  readonly host: string;
  /** The default id of the activity, which is the same in every attempt. */
  readonly id: string;
  readonly place: number;
  readonly time: number;
  readonly isRetraction: boolean;
}

export interface Written {
  /** `id` and `actor` are added unless it has them. */
  readonly activity: Document;
  /** The activity contains this post, so it goes only to servers on which someone may see it, and that count no former follower. */
  readonly reveals?: PostId;
  /**
   * Overrides the rule by which the response's status decides whether a refused activity is sent again. `insist-if-found` gives up after status
   * 404, `give-up` retries only after status 401 or 500, and `drop` not even then.
   */
  readonly ifRefused?: 'insist' | 'insist-if-found' | 'give-up' | 'drop';
  /** A server that does not need the activity. */
  readonly exceptHost?: string;
}

/** The last part of an activity's default id. */
export function activityKey({
  sender,
  publisher,
  job,
  place,
  time,
}: Pick<Pending, 'sender' | 'publisher' | 'job' | 'place' | 'time'>): string {
  return shortHash(`${sender} ${publisher} ${job} ${place} ${time}`);
}

/** Queues tasks for an event. The collector calls it like `Publisher.collect`. */
export type Trigger = (logged: Logged, services: FederatingServices) => Promise<void> | undefined;

/** The id of an imported or remote post carries an older time than its commit. */
export const isWrittenHere = (id: string, committedAt: number): boolean => committedAt - idTimestamp(id as PostId) < clockSkewMsMax;

export function isImported({ id, createdAt, history, migratedId }: PostRow): boolean {
  return (history ?? migratedId) !== undefined || !isWrittenHere(id, createdAt);
}

/** For the activities that describe their sender's account. */
export const profileTopic = 'profile';
