import { BlockList, isIP, isIPv6 } from 'node:net';

/** The proxies whose X-Forwarded-For header is trusted. */
export interface TrustedProxies {
  includes(address: string): boolean;
}

/**
 * Parses IP addresses and networks, such as `127.0.0.1`, `10.0.0.0/8` and `2001:db8::/32`.
 * @throws {TypeError} that names the invalid entry.
 */
export function parseTrustedProxies(list: readonly string[]): TrustedProxies {
  const trusted = new BlockList();
  for (const entry of list) {
    const [address = '', prefix, ...rest] = entry.split('/');
    const family = familyOf(address);
    const longest = family === 'ipv6' ? 128 : 32;
    if (isIP(address) === 0 || rest.length > 0 || (prefix !== undefined && !(/^\d{1,3}$/.test(prefix) && Number(prefix) <= longest))) {
      throw new TypeError(`"${entry}" is neither an IP address nor a network such as 10.0.0.0/8`);
    }
    trusted.addSubnet(address, prefix === undefined ? longest : Number(prefix), family);
  }
  return {
    includes(address) {
      const plain = plainAddress(address);
      return isIP(plain) !== 0 && trusted.check(plain, familyOf(plain));
    },
  };
}

/** Unwraps an IPv4-mapped address: a dual-stack socket reports IPv4 clients as `::ffff:192.0.2.7`. */
export function plainAddress(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.\d+\.\d+\.\d+$)/i, '');
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIPv6(address) ? 'ipv6' : 'ipv4';
}
