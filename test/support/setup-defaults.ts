import { siteInvitations } from './graphql-client.ts';
import type { WholeSystem } from './whole-system.ts';
import { requestOperation } from '../../src/operations/control/client.ts';
import { controlSocketOf } from '../../src/platform/disk/data-directory.ts';

type Site = Pick<WholeSystem, 'runOperation'> & { readonly urls: readonly string[] };

const run = (site: Site, job: Parameters<Site['runOperation']>[0]['job'], args: Record<string, string | number | boolean>) =>
  site.runOperation({ job, arguments: args }, { signal: new AbortController().signal, report: () => undefined });

/** Makes a site members-only and invitation-only, as the setup does by default. `register` and `signUp` then use the returned code. */
export async function applySetupDefaults(site: Site): Promise<string> {
  await run(site, 'members-only', { enabled: true });
  await run(site, 'registration', { way: 'INVITED' });
  const { code } = (await run(site, 'create-invitation', { uses: 1_000 })) as { code: string };
  siteInvitations.set(site.urls[0]!, code);
  return code;
}

export async function makePublic(site: Site): Promise<void> {
  siteInvitations.delete(site.urls[0]!);
  await run(site, 'members-only', { enabled: false });
  await run(site, 'registration', { way: 'OPEN' });
}

/** The same for a Starling process. */
export const applySetupDefaultsAt = async (url: string, dataDirectory: string): Promise<string> =>
  applySetupDefaults({
    urls: [url],
    runOperation: async (request, options) => requestOperation(await controlSocketOf(dataDirectory), request, options),
  });
