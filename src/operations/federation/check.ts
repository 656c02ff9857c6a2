import type { Node } from '../../node/node.ts';
import { failed, passed, warned, type Finding } from './finding.ts';
import { domainRulesSetting } from '../../network/federation/stores/domains/rules.ts';
import { FederationClient } from '../../network/federation/protocol/client.ts';
import { hostOf } from '../../network/federation/protocol/document.ts';
import { openServerKey } from '../../network/federation/server/identity.ts';
import { membersOnlySetting } from '../../network/instance/members-only/setting.ts';
import { isOutboundBlocked } from '../../network/instance/outbound/gate.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { noInternet, systemInternet } from '../../platform/http/internet.ts';
import { createSiteKey } from '../../platform/site-key.ts';
import { hostOfHandle } from '../../text/addresses.ts';
import { checkPeer } from './check-peer.ts';
import { checkSite, type CheckedSite } from './check-site.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';

/** Uses the settings of the running node, which the operator's shell may not have. */
export async function checkFederation(node: Node, address: string | undefined, signal: AbortSignal): Promise<Finding[]> {
  const obstacle = await findObstacle(node);
  if (obstacle) return [obstacle];
  const { value: event } = await serverKeySetting.read(node.log);
  const hex = await readSiteKey(node.siteKeySource);
  const privateKey = event && hex !== undefined ? openServerKey(createSiteKey(hex, node.random), event) : undefined;
  if (!event || !privateKey)
    return [
      failed(
        'Signing key',
        'the site key cannot decrypt it',
        'Restore site.key or STARLING_SITE_KEY. If it is lost, run "starling federation rekey".',
      ),
    ];
  const site = { origin: event.origin, privateKey, clock: node.clock, signal };
  return [
    passed('Settings', 'federation is on'),
    ...findWarnings(node, site),
    ...(await checkSite(site)),
    ...(address ? await checkAddress(node, site, address) : []),
  ];
}

async function findObstacle({ url, log, federationSettings }: Node): Promise<Finding | undefined> {
  if (url === undefined)
    return failed(
      'Settings',
      'no gateway is running on this data directory',
      'Start Starling, or run this command where a gateway runs, with its --data.',
    );
  if (!federationSettings.federation) return failed('Settings', 'federation is off', 'Start Starling with --federation and --public-url.');
  if ((await membersOnlySetting.read(log)).value)
    return failed(
      'Settings',
      'federation is paused because the site is members-only',
      'To make the site public, run "starling members-only off".',
    );
  if (await isOutboundBlocked(log))
    return failed(
      'Settings',
      'this system is a recovered copy or the source of a move, and sends nothing',
      'Once no other copy of the site is running, run "starling outbound allow".',
    );
  return undefined;
}

function findWarnings({ federationSettings: { internetAccess, trustedProxies } }: Node, { origin }: CheckedSite): Finding[] {
  const findings: Finding[] = [];
  if (!internetAccess.includes('federation'))
    findings.push(
      warned(
        'Internet',
        'only the servers in --federation-origins can be reached',
        'To reach public servers, add "federation" to --internet-access.',
      ),
    );
  if (origin.startsWith('http:'))
    findings.push(warned('TLS', 'the public URL uses plain HTTP', 'This works only on a private network. Public servers require HTTPS.'));
  else if (trustedProxies.length === 0)
    findings.push(
      warned('Proxy', "all servers share the rate limit of the proxy's IP address", "Set --trust-proxy to the proxy's IP address."),
    );
  return findings;
}

async function checkAddress({ log, federationSettings }: Node, site: CheckedSite, address: string): Promise<Finding[]> {
  const [host, rules] = [hostOfHandle(address)!, (await domainRulesSetting.read(log)).value];
  if (host === hostOf(site.origin)) return [failed('Lookup', `${address} is on this site`, 'Name an account on another server.')];
  if (!rules.allows(host)) return [failed('Lookup', `your domain rules exclude ${host}`, 'See "starling federation rules".')];
  const client = new FederationClient({
    ...site,
    internet: federationSettings.internetAccess.includes('federation') ? systemInternet() : noInternet,
    privateOrigins: federationSettings.federationOrigins,
    isOpen: async () => !site.signal.aborted,
    allowsHost: (each) => rules.allows(each),
  });
  return checkPeer(client, site.clock, address).finally(() => client.close());
}
