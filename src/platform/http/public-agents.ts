import { Agent as PlainAgent, type ClientRequestArgs } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import { isIP, type Socket } from 'node:net';
import { connect as startTls } from 'node:tls';
import type { Internet } from './internet.ts';
import { isPublicAddress } from './public-address.ts';

export type Agents = Readonly<Record<'plain' | 'secure', PlainAgent>>;

export class NonPublicAddress extends Error {
  override readonly name = 'NonPublicAddress';
  override readonly message = 'the host has no public IP address';
}

const idleConnectionMs = 30_000;

/** Dedicated agents never reuse a socket that another client in this process opened to an unchecked IP address. */
export function createAgents(): Agents {
  const options = { keepAlive: true, timeout: idleConnectionMs };
  return { plain: new PlainAgent(options), secure: new SecureAgent(options) };
}

/** These agents connect to exactly the IP addresses that they checked, because a second lookup could return others (DNS rebinding). */
export function createPublicAgents(internet: Internet): Agents {
  async function open(host: string, port: number, isSecure: boolean): Promise<Socket> {
    const found = isIP(host) ? [host] : await internet.resolve(host);
    if (found.length === 0) throw new Error('the host name could not be resolved');
    const addresses = found.filter(isPublicAddress);
    if (addresses.length === 0) throw new NonPublicAddress();
    const socket = internet.connect(addresses, port);
    return isSecure ? startTls({ socket, host, ...(!isIP(host) && { servername: host }) }) : socket;
  }

  const guard = (agent: PlainAgent, isSecure: boolean): PlainAgent =>
    Object.assign(agent, {
      createConnection({ host, port }: ClientRequestArgs, done: (error: unknown, socket?: Socket) => void): void {
        open(host!, Number(port), isSecure).then((socket) => done(null, socket), done);
      },
    });

  const { plain, secure } = createAgents();
  return { plain: guard(plain, false), secure: guard(secure, true) };
}
