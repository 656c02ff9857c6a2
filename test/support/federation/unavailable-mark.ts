import type { Json, ScriptedPeer } from './scripted-peer.ts';

const failingDaysMax = 7;

/**
 * Makes a scripted peer track a site's availability as Mastodon does. Once deliveries have failed on seven days, it attempts none until its inbox
 * gets an activity from the site. An Update or a Delete of an actor other than `knownActors` does not count, because it is discarded unread.
 */
export function trackAvailability(peer: ScriptedPeer, knownActors: readonly string[]) {
  const failingDays = new Set<number>();
  let seen = peer.received.length;
  const isVerified = ({ type, actor, object }: Json): boolean =>
    !['Update', 'Delete'].includes(type) || (object.id ?? object) !== actor || knownActors.includes(actor);

  /** Returns the status of the delivery, or undefined if it was not attempted. */
  return async function deliverOn(day: number, deliver: () => Promise<number>): Promise<number | undefined> {
    if (peer.received.slice(seen).some(isVerified)) failingDays.clear();
    seen = peer.received.length;
    if (failingDays.size >= failingDaysMax) return undefined;
    const status = await deliver();
    const isFailure = [401, 408, 429].includes(status) || (status >= 500 && status !== 501);
    if (isFailure) failingDays.add(day);
    else failingDays.clear();
    return status;
  };
}
