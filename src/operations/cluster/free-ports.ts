import { createServer } from 'node:net';
import type { Server } from 'node:net';

/** Systems take the ports of outgoing connections from 32,768 upwards (Linux), or from later. Such a connection could take our port before we use it. */
const [lowest, beyond] = [16_384, 32_768];

/** Each process searches from another port upwards. Otherwise two of them would find the same port free, while nobody listens on it yet. */
let next = (process.pid * 997) % (beyond - lowest);

/** Ports that are free on the loopback now. No port is returned twice. Another process may still take one before it is used. */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = lowest + next;
    next = (next + 1) % (beyond - lowest);
    if (await isFree(port)) ports.push(port);
  }
  return ports;
}

async function isFree(port: number): Promise<boolean> {
  try {
    await assertFree([port], 'choose another');
    return true;
  } catch (cause) {
    if (cause instanceof PortTaken) return false;
    throw cause;
  }
}

/** Checked before anything starts: the nodes of a cluster would talk to the NATS server of another one on that port. @throws {PortTaken} */
export async function assertFree(ports: readonly number[], cure: string, host = '127.0.0.1'): Promise<void> {
  for (const port of ports) {
    const server = await open(port, host).catch((cause: NodeJS.ErrnoException) => {
      if (cause.code !== 'EADDRINUSE') throw cause;
      throw new PortTaken(`port ${port} is taken by another program: stop it, or ${cure}`, { cause });
    });
    await new Promise((resolve) => server.close(resolve));
  }
}

export class PortTaken extends Error {
  readonly code = 'PORT_TAKEN';
  override readonly name = 'PortTaken';
}

function open(port: number, host: string): Promise<Server> {
  const server = createServer();
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => resolve(server));
  });
}
