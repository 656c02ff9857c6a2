import type { Logger } from '../../../platform/logger.ts';
import { repeat } from '../../../platform/repeat.ts';
import type { LoadedExtension } from '../module/load.ts';
import { changeRequirement, readRequirement } from './requirement.ts';
import type { SystemStreamPorts } from '../../model/system-stream.ts';

interface Ports extends SystemStreamPorts {
  readonly logger: Logger;
}

const retryMs = 1_000;

/**
 * Records at startup whether the extension has a rule. During an outage, it keeps trying in the background. Returns a function that
 * stops it.
 */
export async function registerRule(extension: LoadedExtension, ports: Ports): Promise<() => Promise<void>> {
  if (await tryRegister(extension, ports).catch(() => false)) return async () => undefined;
  const failure = 'could not record the required extension in the event log; retrying every second';
  const stop = repeat(ports, { intervalMs: retryMs, failure }, async () => {
    if (await tryRegister(extension, ports)) void stop();
  });
  return stop;
}

async function tryRegister({ name, beforePost }: LoadedExtension, ports: Ports): Promise<boolean> {
  const current = await readRequirement(ports.log);
  const wanted = beforePost ? name : null;
  // Starting with the wrong module must not lift the rule of another extension.
  const isOtherRequired = current.name !== null && current.name !== name;
  if (current.name === wanted || isOtherRequired) return true;
  return changeRequirement(ports, current, wanted);
}
