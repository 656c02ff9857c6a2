import { createPublicKey, type KeyObject } from 'node:crypto';
import { failed, passed, reasonOf, type Finding } from './finding.ts';
import { limits } from '../../config/limits.ts';
import { serverActorName } from '../../text/handles.ts';
import { activityMediaType, hostOf, parseDocument, stringOf, urisOf } from '../../network/federation/protocol/document.ts';
import { importKey, readKeys } from '../../network/federation/protocol/keys.ts';
import { keyUri, serverActorUri } from '../../network/federation/protocol/local-uris.ts';
import { signatureHeaders } from '../../network/federation/protocol/signatures/sign.ts';
import { printableReason } from '../../network/instance/health/describe.ts';
import type { Clock } from '../../platform/clock.ts';
import { RequestRefused, createGuardedClient, type GuardedClient, type GuardedResponse } from '../../platform/http/guarded-client.ts';
import { noInternet } from '../../platform/http/internet.ts';

export interface CheckedSite {
  readonly origin: string;
  readonly privateKey: KeyObject;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

type Probe = CheckedSite & { readonly http: GuardedClient };

const bounds = { bytesMax: limits.federationDocumentBytesMax, timeoutMs: limits.federationTimeoutMs };

/** Makes the requests that another server would make, through the public URL and therefore through the proxy. */
export async function checkSite(site: CheckedSite): Promise<Finding[]> {
  // From the inside, the site's own name often resolves to a private address.
  const probe = { ...site, http: createGuardedClient(site.clock, { internet: noInternet, privateOrigins: [site.origin] }) };
  const run = (check: string, step: (check: string, probe: Probe) => Promise<Finding>): Promise<Finding> =>
    step(check, probe).catch((error: unknown) => describeError(check, error));
  try {
    const actor = await run('Public URL', checkActor);
    return actor.outcome === 'ok' ? [actor, await run('WebFinger', checkWebFinger), await run('Inbox', checkInbox)] : [actor];
  } finally {
    probe.http.close();
  }
}

function get({ http, signal }: Probe, url: string, accept: string): Promise<GuardedResponse> {
  return http.get(new URL(url), { ...bounds, signal, redirectsMax: 0, headers: () => ({ accept, 'user-agent': 'Starling' }) });
}

async function checkActor(check: string, probe: Probe): Promise<Finding> {
  const uri = serverActorUri(probe.origin);
  const { status, body } = await get(probe, uri, activityMediaType);
  const [key] = readKeys(parseDocument(body) ?? {});
  if (key === undefined)
    return failed(
      check,
      `${uri} returned status ${status} and no actor`,
      'Forward all paths to Starling, without a login or a bot challenge, and start every gateway with --federation.',
    );
  if (!importKey(key.pem)?.equals(createPublicKey(probe.privateKey)))
    return failed(
      check,
      `${uri} has a different signing key`,
      'Make sure that the URL leads to this system. If you have replaced the key, restart all gateways.',
    );
  return passed(check, `${probe.origin} leads to this system${uri.startsWith('https:') ? ' and has a valid certificate' : ''}`);
}

async function checkWebFinger(check: string, probe: Probe): Promise<Finding> {
  const { origin } = probe;
  const url = `${origin}/.well-known/webfinger?resource=acct:${serverActorName}@${hostOf(origin)}`;
  const { status, body } = await get(probe, url, 'application/jrd+json');
  return urisOf(parseDocument(body)?.['links']).includes(serverActorUri(origin))
    ? passed(check, `addresses like @name@${hostOf(origin)} can be looked up`)
    : failed(
        check,
        `${url} returned status ${status} and no link to the actor`,
        'Forward /.well-known/ to Starling with its query string. A rule for certificates should match only /.well-known/acme-challenge/.',
      );
}

/** The inbox refuses this server's own key only after it has checked the date, the digest and the signed headers. */
async function checkInbox(check: string, { http, origin, privateKey, clock, signal }: Probe): Promise<Finding> {
  const [url, actor] = [new URL(`${origin}/inbox`), serverActorUri(origin)];
  const body = Buffer.from(JSON.stringify({ type: 'View', actor }).padEnd(limits.federationDocumentBytesMax));
  const signed = signatureHeaders('cavage', { keyId: keyUri(actor), privateKey }, { url, body, now: clock.now() });
  const headers = () => ({ ...signed, 'content-type': activityMediaType, 'user-agent': 'Starling' });
  const response = await http.post(url, body, { ...bounds, signal, headers }).catch(reasonOf);
  const sizeAdvice = 'Allow request bodies of 1 MiB in your proxy. In nginx, set "client_max_body_size 1m".';
  if (typeof response === 'string') return failed(check, `a large request failed: ${response}`, sizeAdvice);
  const reason = printableReason(stringOf(parseDocument(response.body)?.['error']) ?? '');
  if (response.status === 403 && reason.includes(url.host)) return passed(check, 'signed requests of 1 MiB arrive intact');
  const advice =
    response.status === 413 ? sizeAdvice : 'Forward POST requests with their body and their Signature, Digest and Date headers unchanged.';
  return failed(check, `${url.href} returned status ${response.status}${reason && `: ${reason}`}`, advice);
}

function describeError(check: string, error: unknown): Finding {
  if (error instanceof RequestRefused)
    return failed(check, 'the request was redirected', 'Serve Starling at exactly its public URL, without a redirect.');
  const { code = '' } = error as NodeJS.ErrnoException;
  if (/CERT|TLS|SSL|VERIFY|EPROTO/.test(code))
    return failed(
      'TLS',
      reasonOf(error),
      'Install a current certificate for this domain from a public authority, with its full chain (fullchain.pem).',
    );
  if (/ENOTFOUND|EAI_AGAIN/.test(code)) return failed(check, reasonOf(error), 'Add a DNS record for the domain.');
  return failed(
    check,
    reasonOf(error),
    'Check that Starling and the proxy are running, and that the firewall admits the port. Some networks cannot reach their own public address, so also try from outside.',
  );
}
