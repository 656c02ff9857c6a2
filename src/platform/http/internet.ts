import { Resolver } from 'node:dns/promises';
import { connect, isIP, type Socket } from 'node:net';

/** The resolver and the connector through which the guarded client reaches public hosts. */
export interface Internet {
  /** Returns no addresses if the name cannot be resolved. */
  resolve(name: string): Promise<readonly string[]>;
  /** Connects to any one of these IP addresses. There is at least one. */
  connect(addresses: readonly string[], port: number): Socket;
}

export class InternetDisabled extends Error {
  override readonly name = 'InternetDisabled';
  override readonly message = 'public hosts are excluded by --internet-access';
}

/** Sends no packet, not even a DNS query. */
export const noInternet: Internet = {
  resolve: () => Promise.reject(new InternetDisabled()),
  connect() {
    throw new InternetDisabled();
  },
};

export function systemInternet(): Internet {
  // With `dns.lookup`, a slow name server could block the thread pool that also hashes passwords and writes files.
  const resolver = new Resolver({ timeout: 2_000, tries: 2 });
  return {
    async resolve(name) {
      const results = await Promise.allSettled([resolver.resolve4(name), resolver.resolve6(name)]);
      return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
    },
    connect(addresses, port) {
      const found = addresses.map((address) => ({ address, family: isIP(address) }));
      // Node tries several addresses only if they are the result of a lookup.
      return connect({
        host: 'resolved.invalid',
        port,
        noDelay: true,
        autoSelectFamily: true,
        lookup: (_, __, done) => setImmediate(done, null, found),
      });
    },
  };
}
