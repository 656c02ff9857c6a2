import { blockDomain, listBlockedDomains, unblockDomain } from '../../../network/graph/domain-blocks/service.ts';
import { completeWrite } from '../complete-write.ts';
import { route, type Call } from '../route.ts';

export const domainBlockRoutes = [
  // Not paginated, because the list is short.
  route('GET domain_blocks', 'read:blocks', ({ params, context }) => (params.has('max_id') ? [] : listBlockedDomains(context))),
  route('POST domain_blocks', 'write:blocks', (call) => change(blockDomain, call)),
  route('DELETE domain_blocks', 'write:blocks', (call) => change(unblockDomain, call)),
];

async function change(useCase: typeof blockDomain, { context, params }: Call) {
  await completeWrite(context, useCase(context, { domain: params.required('domain') }));
  return {};
}
