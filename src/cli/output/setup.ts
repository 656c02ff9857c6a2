import { resolve } from 'node:path';
import type { Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import type { SetupOffer } from '../../operations/admin/setup.ts';
import type { ControlRequest } from '../../operations/control/protocol.ts';
import { shellWord } from './start-command.ts';

export const describeSetupLink = ({ publicUrl }: Config): string[] => [
  `Whoever uses the link becomes an operator. It works once and expires in ${limits.setupLinkMs / 60_000} minutes.`,
  ...(publicUrl === undefined ? ['If you reach this server at another address, replace the part before /setup.'] : []),
];

/** Returns the banner's lines for a site without an operator. `runOperation` must run its operation on a gateway node. */
export async function describeSetup(config: Config, runOperation: (request: ControlRequest) => Promise<unknown>): Promise<string[]> {
  const { operators, backendOnly, dataDirectory } = config;
  if (operators !== 'everybody' && operators.length > 0) return [];
  // An unavailable log or database is reported elsewhere, and must not stop the server.
  const offer = (await runOperation({ job: 'offer-setup', arguments: { withLink: !backendOnly } }).catch(() => undefined)) as
    | SetupOffer
    | undefined;
  if (offer === undefined || offer.hasOperator) return [];
  const command = `${programName()} setup --data ${shellWord(dataDirectory)}`;
  if (offer.url === undefined)
    return ['This site has no operator to manage it and handle reports. To become one, run this in another terminal:', `  ${command}`];
  return ['Set up your site in a browser:', '', `  ${offer.url}`, '', ...describeSetupLink(config), `For a new link, run: ${command}`];
}

/** In a checkout, or in a project that depends on Starling, `starling` is not on the PATH. */
export function programName(): string {
  const program = process.argv[1]!;
  return ['bin/starling.js', 'node_modules/.bin/starling'].some((path) => resolve(path) === program) ? 'npx starling' : shellWord(program);
}
