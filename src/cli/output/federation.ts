import type { Config } from '../../config/config.ts';
import { programName } from './setup.ts';
import { shellWord } from './start-command.ts';

/** Returns the banner's line for a site that federates. `dataDirectory` is that of a gateway. */
export function describeFederation({ federation, publicUrl }: Config, dataDirectory: string): string[] {
  const check = `${programName()} federation check --data ${shellWord(dataDirectory)}`;
  return federation ? [`  Federation @name@${new URL(publicUrl!).host}  (test it with: ${check})`] : [];
}
