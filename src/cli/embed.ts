import type { Starling, StarlingSettings } from '../../bin/embed.d.ts';
import { readConfig } from '../config/config.ts';
import { createLogger } from '../platform/logger.ts';

// The entry point for programs that import `starling` to run it in their own process. `bin/embed.d.ts` declares its public types.

export async function startStarling(settings: StarlingSettings = {}): Promise<Starling> {
  const { port = 0, logLevel = 'warn', ...texts } = settings;
  const config = readConfig({ ...texts, logLevel, port: String(port) }, {}, false);
  const { runNode } = await import('../operations/run-node.ts');
  const { node, stop } = await runNode(config, config.roles, createLogger(config.logLevel));
  return { url: node.url!, stop };
}
