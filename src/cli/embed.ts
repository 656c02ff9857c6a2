import type { Starling, StarlingSettings } from '../../bin/embed.d.ts';
import { requireClusterSettings } from '../config/cluster-settings.ts';
import { ConfigError, readConfig } from '../config/config.ts';
import { toRawSettings, unknownOptionWarnings, withOptionNames } from '../config/options.ts';
import { createLogger } from '../platform/logger.ts';

// The entry point for programs that import `starling` to run it in their own process. `bin/embed.d.ts` declares its public types.

export async function startStarling(settings: StarlingSettings = {}): Promise<Starling> {
  for (const warning of unknownOptionWarnings(settings)) process.emitWarning(warning, { code: 'STARLING_UNKNOWN_OPTION' });
  try {
    const config = readConfig(toRawSettings(settings), {}, false, { port: '0', logLevel: 'warn' });
    requireClusterSettings(config);
    const { runNode } = await import('../operations/run-node.ts');
    const { node, stop } = await runNode(config, config.roles, createLogger(config.logLevel));
    const failed = node.workerFailed ? Promise.race([node.logFailed, node.workerFailed]) : node.logFailed;
    return { url: node.url ?? '', failed, stop };
  } catch (error) {
    throw error instanceof ConfigError ? new ConfigError(withOptionNames(error.message), { cause: error.cause }) : error;
  }
}
