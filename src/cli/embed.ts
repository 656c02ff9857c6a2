import type { Starling, StarlingSettings } from '../../bin/embed.d.ts';
import { readConfig } from '../config/config.ts';
import { createLogger } from '../platform/logger.ts';

// What programs get that import the package `starling`, to run it inside their own process. `bin/embed.d.ts` describes it for them.

export async function startStarling(settings: StarlingSettings = {}): Promise<Starling> {
  const { port = 0, logLevel = 'warn', ...texts } = settings;
  const config = readConfig({ ...texts, logLevel, port: String(port) }, {}, false);
  const { runNode } = await import('../operations/run-node.ts');
  const { node, stop } = await runNode(config, config.roles, createLogger(config.logLevel));
  return { url: node.url!, stop };
}
