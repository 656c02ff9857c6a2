import { createServer } from 'node:net';

export class ListenFailed extends Error {
  readonly code = 'LISTEN_FAILED';
  override readonly name = 'ListenFailed';
}

export function toListenError(host: string, port: number, cause: unknown): ListenFailed {
  return new ListenFailed(describe(host, port, cause), { cause });
}

/**
 * Lets startup fail before it writes anything if the port is in use.
 * @throws {ListenFailed}
 */
export async function assertCanListen({ host, port }: { readonly host: string; readonly port: number }): Promise<void> {
  const server = createServer();
  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen({ host, port }, resolve);
    });
  } catch (cause) {
    throw toListenError(host, port, cause);
  }
  await new Promise((resolve) => server.close(resolve));
}

function describe(host: string, port: number, cause: unknown): string {
  switch ((cause as NodeJS.ErrnoException).code) {
    case 'EADDRINUSE':
      return `Port ${port} on ${host} is already in use. Choose another port, or stop the program that is using it.`;
    case 'EACCES':
      return `You do not have permission to listen on port ${port}. Choose a port above 1023.`;
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `${host} is not an address of this machine. Use 127.0.0.1 for local access only, or 0.0.0.0 for all interfaces.`;
    default:
      return `Cannot listen on ${host}, port ${port}: ${(cause as Error).message}`;
  }
}
