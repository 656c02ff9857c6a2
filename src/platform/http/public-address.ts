import { BlockList, isIP } from 'node:net';

function parseRanges(list: string): BlockList {
  const ranges = new BlockList();
  for (const [address = '', bits] of list.split(/\s+/).map((range) => range.split('/')))
    ranges.addSubnet(address, Number(bits), familyOf(address));
  return ranges;
}

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

const reservedRanges = parseRanges(`0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24
  192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3 2001::/23 2001:db8::/32 2002::/16 3fff::/20`);
/** Excludes the IPv6 ranges that map or translate to IPv4 addresses. */
const globalUnicast = parseRanges('2000::/3');

export function isPublicAddress(address: string): boolean {
  return (isIP(address) === 4 || globalUnicast.check(address, 'ipv6')) && !reservedRanges.check(address, familyOf(address));
}
