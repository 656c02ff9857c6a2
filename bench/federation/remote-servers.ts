import { once } from 'node:events';
import { Agent, request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../test/support/federation/scripted-peer.ts';

// The other servers run in the benchmark's own process, each on its own loopback port.

export interface RemoteServers {
  readonly peers: readonly ScriptedPeer[];
  /** Consecutive users are on different servers. */
  readonly users: readonly ScriptedUser[];
}

export interface SignedActivity {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

export async function startRemoteServers(hosts: number, userCount: number): Promise<RemoteServers> {
  const peers = await Promise.all(Array.from({ length: hosts }, startScriptedPeer));
  const users = Array.from({ length: userCount }, (_, index) => peers[index % hosts]!.user(`user${index}`));
  return { peers, users };
}

export function signActivity(origin: string, user: ScriptedUser, type: string, object: Json): SignedActivity {
  const body = Buffer.from(JSON.stringify(user.activity(type, object)));
  return { body, headers: { 'content-type': 'application/activity+json', ...user.sign(`${origin}/inbox`, body) } };
}

/** Like a real sender, the load retries while the inbox is busy. The refusals count toward the CPU time. */
const retriesMax = 20;

/** @throws unless every activity is accepted. */
export async function deliverAll(origin: string, activities: readonly SignedActivity[], connections: number): Promise<void> {
  const [agent, remaining] = [new Agent({ keepAlive: true }), activities.values()];
  async function send(activity: SignedActivity, retries: number): Promise<void> {
    const sent = request(`${origin}/inbox`, { method: 'POST', agent, headers: activity.headers }).end(activity.body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const [status, reason] = [response.statusCode, await text(response)];
    if (status === 503 && retries > 0) return sleep(1_000).then(() => send(activity, retries - 1));
    if (status !== 202) throw new Error(`the inbox responded with status ${status}: ${reason}`);
  }
  async function sendRemaining(): Promise<void> {
    for (const activity of remaining) await send(activity, retriesMax);
  }
  await Promise.all(Array.from({ length: connections }, sendRemaining)).finally(() => agent.destroy());
}
