import { afterAll, afterEach } from 'vitest';
import { signUp, type UserClient } from '../user-client.ts';
import { startScriptedPeer, type Json, type ScriptedUser } from './scripted-peer.ts';
import { startFederatedSystem } from './system.ts';

/** Starts a Starling with the users ada and ben, and two scripted peers, for all tests of a file. */
export async function useScriptedSite(settings?: Parameters<typeof startFederatedSystem>[1]) {
  const [peer, other] = await Promise.all([startScriptedPeer(), startScriptedPeer()]);
  const system = await startFederatedSystem([peer.origin, other.origin], settings);
  afterEach(() => void (peer.intercept = other.intercept = peer.refuse = other.refuse = undefined));
  afterAll(async () => {
    await system.stop();
    for (const each of [peer, other]) each.stop();
  });
  const [ada, ben] = await signUp(system.origin, 'ada', 'ben');

  /** Returns the Follow that the first peer received. */
  async function requestFollow(local: UserClient, remote: ScriptedUser): Promise<Json> {
    await local.act('follow', `handle: "${remote.handle}"`);
    await system.settled();
    return peer.received.findLast(({ type, object }) => type === 'Follow' && object === remote.uri)!;
  }

  return {
    system,
    peer,
    other,
    ada,
    ben,
    requestFollow,
    async follow(local: UserClient, remote: ScriptedUser): Promise<void> {
      await remote.send(system, 'Accept', await requestFollow(local, remote));
      await system.settled();
    },
    /** The URI of a local user or post. */
    uriOf: (local: UserClient | { readonly id: string }): string =>
      'id' in local ? `${system.origin}/objects/${local.id}` : `${system.origin}/users/${local.handle}`,
    lastCommit: async (): Promise<number> => (await system.services.logTail())!.commit,
  };
}
