import { limits } from '../../../config/limits.ts';
import { listDirectory } from '../../../network/feeds/directory/service/directory.ts';
import { toAccount } from '../entities/account.ts';
import { parseLimit } from '../pagination.ts';
import { publicRoute, type Call } from '../route.ts';

export const directoryRoutes = [publicRoute('GET directory', 'read:accounts', list)];

/** Visitors get an empty list instead of an error, because apps preview a server before logging in. */
async function list(call: Call) {
  const { context, params } = call;
  const offset = params.count('offset') ?? 0;
  if (context.viewerId === null || offset > limits.directoryOffsetMax) return [];
  const order = params.text('order') === 'new' ? 'NEW' : 'ACTIVE';
  const { edges } = await listDirectory(context, { order, offset, first: parseLimit(call, 40) });
  return Promise.all(edges.map(({ node }) => toAccount(node, context)));
}
