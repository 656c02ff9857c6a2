import type { ScriptedPeer, ScriptedUser } from './scripted-peer.ts';

// Behaviors of Mastodon 4 for the scripted peer. They were read from its source, because the tests cannot run it.

/**
 * The limit on requests for pages (`rack_attack.rb`), which Mastodon sets to 300 in 15 minutes. Its response has no `Retry-After`. It takes over
 * the peer's `intercept`, and returns a function that starts the next period.
 */
export function limitPagedRequests(peer: ScriptedPeer, allowance: number): () => void {
  let used = 0;
  peer.intercept = ({ url }, response) => {
    if (!/[?&](?:page|min_id|max_id|since_id)=/.test(url!) || ++used <= allowance) return false;
    const reset = new Date(Date.now() + 15 * 60_000).toISOString().replace('Z', '000Z');
    response.writeHead(429, { 'content-type': 'application/json', 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': reset }).end('{}');
    return true;
  };
  return () => void (used = 0);
}

/**
 * The peer's copy of an account. The flag `suspended` starts a timer unless it is running (`process_account_service.rb`), and after 30 days the
 * account is deleted for good (`suspended_user_cleanup_scheduler.rb`).
 */
export function copyOfAccount(peer: ScriptedPeer, uri: string) {
  let [today, seen, isDeleted] = [0, peer.received.length, false];
  let suspendedOn: number | undefined;

  function state(): 'shown' | 'suspended' | 'deleted' {
    for (const { type, object } of peer.received.slice(seen))
      if (type === 'Update' && object.id === uri) suspendedOn = object.suspended ? (suspendedOn ?? today) : undefined;
    seen = peer.received.length;
    isDeleted ||= suspendedOn !== undefined && today - suspendedOn >= 30;
    return isDeleted ? 'deleted' : suspendedOn === undefined ? 'shown' : 'suspended';
  }

  return {
    state,
    passDays(days: number): void {
      state();
      today += days;
      state();
    },
  };
}

/** Someone opens a thread, so its public posts are fetched again. Returns those that are then deleted (`fetch_remote_status_service.rb`). */
export async function deletedOnRefetch(serverActor: ScriptedUser, uris: readonly string[]): Promise<string[]> {
  const statuses = await Promise.all(uris.map(async (uri) => (await serverActor.get(uri)).status));
  return uris.filter((_, index) => statuses[index] === 404);
}
