import { appointments } from '../../network/identity/roles/appointments.ts';
import { createSetupLink, revokeSetupLinks } from '../../network/identity/setup/links.ts';
import { isAnyActive } from '../../network/identity/setup/operators.ts';
import type { Node } from '../../node/node.ts';
import { findFirstRegistration } from '../runtime/first-registration.ts';
import { booleanArg, defineOperation, optional, requireReadSide, textArg } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

export const setupLinkOperation = defineOperation('setup-link', { publicUrl: optional(textArg) }, async (node, { publicUrl }) => {
  const site = siteUrlOf(node, publicUrl);
  const { database } = requireReadSide(node);
  await revokeSetupLinks(database);
  return { url: await createSetupLink({ log: node.log, database }, node.random, site) };
});

export interface SetupOffer {
  readonly hasOperator: boolean;
  readonly url?: string;
}

/** Runs at startup. A site with users gets no link, because whoever can read the server's output could take it over. */
export const offerSetupOperation = defineOperation(
  'offer-setup',
  { withLink: booleanArg },
  async (node, { withLink }): Promise<SetupOffer> => {
    const { log, random } = node;
    const { database } = requireReadSide(node);
    const hasOperator = await isAnyActive(database, (await appointments.read(log)).value);
    if (hasOperator || !withLink || (await findFirstRegistration(log))) return { hasOperator };
    return { hasOperator, url: await createSetupLink({ log, database }, random, siteUrlOf(node)) };
  },
);

/** Matches the URL in the startup banner, because a session belongs to one origin. Browsers cannot open a wildcard address. */
function siteUrlOf(node: Node, publicUrl = node.publicUrl): string {
  const url = publicUrl ?? node.url?.replace('//127.0.0.1:', '//localhost:');
  if (url === undefined)
    throw new OperationFailed('URL_UNKNOWN', 'no gateway is running on this data directory: start Starling first, or pass --public-url');
  return url.replace(/^http:\/\/(?:0\.0\.0\.0|\[::\]):/, 'http://localhost:');
}
