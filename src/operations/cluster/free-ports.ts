import { createServer, type Server } from 'node:net';

/**
 * This range is below the ephemeral ports (32,768 and up on Linux, higher elsewhere), so an outgoing connection cannot take a chosen port.
 */
const [rangeStart, rangeEnd] = [16_384, 32_768];

/** Each process starts at a different offset, so that two processes do not choose the same port before either listens on it. */
let next = (process.pid * 997) % (rangeEnd - rangeStart);

/** Returns distinct loopback ports that are currently free. Another process may still take one before it is used. */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = rangeStart + next;
    next = (next + 1) % (rangeEnd - rangeStart);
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

/**
 * Run this before starting a cluster, or its nodes could connect to another cluster's NATS server.
 * @throws {PortTaken}
 */
export async function assertFree(ports: readonly number[], advice: string, host = '127.0.0.1'): Promise<void> {
  for (const port of ports) {
    const server = await open(port, host).catch((cause: NodeJS.ErrnoException) => {
      if (cause.code !== 'EADDRINUSE') throw cause;
      throw new PortTaken(`port ${port} is in use by another program: stop that program, or ${advice}`, { cause });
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
