import { failed, passed, reasonOf, warned, type Finding } from './finding.ts';
import { lookUpAddress, webFingerUrl } from '../../network/federation/stores/actors/webfinger.ts';
import type { FederationClient } from '../../network/federation/protocol/client.ts';
import { hostOf } from '../../network/federation/protocol/document.ts';
import { ignoreFetchFailure } from '../../network/federation/delivery/tasks/task.ts';
import type { Clock } from '../../platform/clock.ts';
import { hostOfHandle } from '../../text/addresses.ts';
import { counted } from '../../text/counted.ts';
import { FetchFailed } from '../../network/federation/protocol/fetch-failed.ts';

/** Some servers tolerate only five minutes. */
const skewWarningMs = 60_000;

/** Looks up an account on another server, and stores nothing. */
export async function checkPeer(client: FederationClient, clock: Clock, address: string): Promise<Finding[]> {
  let uri: string;
  try {
    ({ uri } = await lookUpAddress(client, address));
  } catch (error) {
    return [
      failed(
        'Lookup',
        `${address}: ${reasonOf(error)}`,
        error instanceof FetchFailed && error.kind === 'missing'
          ? 'The server does not know this account. Check the address.'
          : 'Check the address, and that this machine can make outgoing HTTPS requests. A server on a private network must be in --federation-origins.',
      ),
    ];
  }
  const fetched = await client.fetchDocument(uri).then(
    () => passed('Signed fetch', `${hostOf(uri)} returned the account`),
    (error: unknown) =>
      failed(
        'Signed fetch',
        `${uri}: ${reasonOf(error)}`,
        'Status 401 or 403 means that the server cannot reach your public URL, has an old key, rejects your clock, or blocks your domain.',
      ),
  );
  return [passed('Lookup', `${address} is ${uri}`), fetched, ...(await checkClock(client, clock, address))];
}

async function checkClock(client: FederationClient, clock: Clock, address: string): Promise<Finding[]> {
  const host = hostOfHandle(address)!;
  const response = await client.get(webFingerUrl(client, address), {}).catch(ignoreFetchFailure);
  const unknown = [warned('Clock', `${host} did not send its current time`, 'To compare clocks, name an account on a different server.')];
  // A cache may keep the date of the original response.
  if (response === undefined || response.headers.age !== undefined) return unknown;
  const skewMs = Math.abs(Date.parse(response.headers.date ?? '') - clock.now());
  if (Number.isNaN(skewMs)) return unknown;
  if (skewMs < skewWarningMs) return [passed('Clock', `agrees with ${host}`)];
  return [
    warned(
      'Clock',
      `differs from ${host} by ${counted(Math.round(skewMs / 60_000), 'minute')}`,
      'Signatures expire. Turn on time synchronization, for example with "timedatectl set-ntp true".',
    ),
  ];
}
