/** The labels under which many countries register domains, as in `example.co.uk`. */
const registries = new Set('ac asso co com edu go gob gouv gov gr gv id in ltd me mil ne net nom or org plc sch web'.split(' '));

/**
 * The domain whose budget a host uses. Anyone can create subdomains and ports, or use all addresses of an IPv6 network, so they share one.
 * `host` is normalized, as `hostOf` returns it.
 */
export function budgetDomainOf(host: string): string {
  const name = host.replace(/:\d+$/, '');
  if (name.startsWith('[')) return `${expandGroups(name.slice(1, -1)).slice(0, 3).join(':')}::/48`;
  const labels = name.split('.').filter((label) => label !== '');
  if (/^\d+$/.test(labels.at(-1) ?? '')) return name;
  return labels.slice(labels.at(-1)?.length === 2 && registries.has(labels.at(-2) ?? '') ? -3 : -2).join('.');
}

function expandGroups(address: string): string[] {
  const [head = [], tail = []] = address.split('::').map((part) => part.split(':').filter((group) => group !== ''));
  return [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => '0'), ...tail];
}
