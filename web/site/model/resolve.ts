import { execute } from '../../base/api.ts';
import { resolveQuery, type ResolveQuery } from './resolve.generated.ts';
import { normalizeAddress } from '../../../src/text/addresses.ts';
import { site } from '../../base/site.ts';
import { storePost } from './posts.ts';
import { storeUser } from './users.ts';
import { viewer } from './viewer.ts';

export type Resolved = ResolveQuery['resolve'];

/** Whether the text is an address or a URL that the viewer can look up on its server. */
export function canResolve(text: string): boolean {
  return (
    site.federates && viewer.value !== null && (normalizeAddress(text.replace(/^!/, '')) !== undefined || /^https?:\/\/\S+$/i.test(text))
  );
}

/** Never call this while the user is typing, because a partial address names a different server. */
export async function resolveRemote(text: string): Promise<Resolved> {
  const { resolve } = await execute(resolveQuery, { text });
  if (resolve.user) storeUser(resolve.user);
  if (resolve.post) storePost(resolve.post);
  return resolve;
}
