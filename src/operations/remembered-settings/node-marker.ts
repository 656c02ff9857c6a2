import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ConfigError, type Config } from '../../config/config.ts';
import { hasContent } from '../../network/state-loss.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';

// The log cannot remember where it is, so a node with an external log notes that in its data directory.

const markerName = 'external-log';

const flagsOf = ({ logEngine, space = 'starling' }: Config): string => `--log ${logEngine} --space ${space}`;

/**
 * Call it before an embedded log is opened, which would create one.
 * @throws {ConfigError}
 */
export async function refuseEmbeddedLog({ dataDirectory }: Config): Promise<void> {
  const previous = await readMarker(dataDirectory);
  if (previous && !(await exists(join(dataDirectory, logFolder)))) throw refusal('STARLING_LOG is not set', previous, dataDirectory);
}

/**
 * Another log with content is accepted, because a cluster can be restored into a new space.
 * @throws {ConfigError}
 */
export async function refuseEmptySpace(config: Config, { log, directory }: OpenedStores): Promise<void> {
  const previous = await readMarker(directory.path);
  if (previous && previous !== flagsOf(config) && !(await hasContent(log)))
    throw refusal(`the event log of ${flagsOf(config)} is empty`, previous, directory.path);
}

export async function markExternalLog(config: Config, directory: string): Promise<void> {
  if ((await readMarker(directory)) !== flagsOf(config)) await writeFile(join(directory, markerName), `${flagsOf(config)}\n`);
}

async function readMarker(directory: string): Promise<string> {
  return (await readFile(join(directory, markerName), 'utf8').catch(() => '')).trim();
}

function refusal(problem: string, previous: string, directory: string): ConfigError {
  return new ConfigError(
    `${problem}, but ${directory} belongs to a node that ran with ${previous}. Use these flags and the node's other settings, such as ` +
      'DATABASE_URL. For a new site, use a new data directory',
  );
}
