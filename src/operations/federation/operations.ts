import { booleanArg, optional, defineOperation, textArg } from '../runtime/operation.ts';
import { listPeers, retryDeliveries } from '../../network/federation/stores/peers/service.ts';
import { createServerKey } from '../../network/federation/server/identity.ts';
import { ensureSiteKey } from '../../platform/disk/site-key-file.ts';
import { createSiteKey } from '../../platform/site-key.ts';
import { normalizeAddress } from '../../text/addresses.ts';
import { asOperator, toOperationError } from '../admin/as-operator.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { checkFederation } from './check.ts';
import { parseDomain } from '../../text/domain-rule.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';
import { listServerBudgets } from '../../network/federation/stores/budgets/service.ts';
import { listPurges, purgeDomain } from '../../network/federation/stores/purges/service.ts';

export const checkFederationOperation = defineOperation(
  'check-federation',
  { address: optional(textArg) },
  async (node, input, { signal }) => {
    const address = normalizeAddress(input.address ?? '');
    if (input.address && !address)
      throw new OperationFailed('BAD_REQUEST', `${JSON.stringify(input.address)} is not an address: use the form name@example.org`);
    const findings = await checkFederation(node, address, signal);
    return { ok: findings.every(({ outcome }) => outcome !== 'failed'), findings };
  },
);

export const listPeersOperation = defineOperation('list-peers', { search: optional(textArg) }, async (node, { search = '' }, context) => ({
  peers: await listPeers(asOperator(node, context), search),
}));

export const listBudgetsOperation = defineOperation('list-budgets', {}, async (node, _, context) => ({
  budgets: await listServerBudgets(asOperator(node, context)),
}));

export const purgeDomainOperation = defineOperation(
  'purge-domain',
  { domain: textArg, dryRun: booleanArg },
  async (node, input, context) => {
    const result = await purgeDomain(asOperator(node, context), input);
    if (!result.ok) throw toOperationError(result);
    return { domain: result.domain, impact: result.impact, suspended: result.suspended };
  },
);

export const listPurgesOperation = defineOperation('list-purges', {}, async (node, _, context) => ({
  purges: await listPurges(asOperator(node, context)),
}));

export const retryDeliveriesOperation = defineOperation(
  'retry-deliveries',
  { host: optional(textArg) },
  async (node, { host }, context) => {
    const result = await retryDeliveries(asOperator(node, context), host ?? null);
    if (!result.ok) throw toOperationError(result);
    if (host && result.servers === 0 && !(await listPeers(asOperator(node, context), host)).some((peer) => peer.host === parseDomain(host)))
      throw new OperationFailed('NOT_FOUND', `${JSON.stringify(host)} is not a known server: see "starling federation peers"`);
    return { servers: result.servers };
  },
);

export const replaceServerKeyOperation = defineOperation('replace-server-key', {}, async (node) => {
  const { value: old } = await serverKeySetting.read(node.log);
  if (old === undefined) throw new OperationFailed('NOT_FOUND', 'this system has never federated, so it has no signing key');
  if (node.siteKeySource === undefined)
    throw new OperationFailed('BAD_REQUEST', 'set STARLING_SITE_KEY to the value that the gateways will use');
  const siteKey = createSiteKey(await ensureSiteKey(node.siteKeySource, node.random), node.random);
  const created = await createServerKey(siteKey, old.origin);
  await serverKeySetting.change(systemStreamsOf(node), () => [created]);
  return { origin: old.origin };
});
