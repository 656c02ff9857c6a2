import type { CommandId } from '../../../../events/ids.ts';
import type { RemoteActor } from './actor.ts';
import type { Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';

/** An activity that its actor has signed, and whose `id` is on the actor's server. Nothing about its `object` has been checked. */
export interface Incoming {
  readonly services: FederatingServices;
  readonly activity: Document;
  readonly actorUri: string;
  /** Undefined if the actor has no account here yet. */
  readonly known: RemoteActor | undefined;
  /** The actor's followers collection, which determines the audience of a post. */
  readonly followersUri: string | null;
  /** A hash of the body. The activity's id would not do, because some servers reuse it. */
  readonly commandId: CommandId;
  /** Returns the actor's account, and creates it if necessary. Call it only for an activity that concerns this server. */
  readonly ensureActor: () => Promise<RemoteActor>;
}

/**
 * Returns false to pass the activity to the next handler of its type. Returning true means status 202, so every effect must be durable by then.
 * @throws {ActivityRefused}, RATE_LIMITED for status 429, or any other error to make the sender retry.
 */
export type ActivityHandler = (incoming: Incoming) => Promise<boolean>;

export class ActivityRefused extends Error {
  override readonly name = 'ActivityRefused';
  readonly status: number;

  constructor(status: 400 | 401 | 403 | 429 | 503, message: string) {
    super(message);
    this.status = status;
  }
}
