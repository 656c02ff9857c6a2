import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../../config/usage-error.ts';
import { describeImportError } from '../../platform/module-errors.ts';
import { hint } from '../../text/spelling-hint.ts';
import type { Scenario } from '../../../bin/load.d.ts';
import { celebrity } from './scenarios/celebrity.ts';
import { mix } from './scenarios/mix.ts';
import { reconnect } from './scenarios/reconnect.ts';
import { createReplay } from './scenarios/replay.ts';
import { signupFollowFeed } from './scenarios/signup-follow-feed.ts';

export const scenarios: Readonly<Record<string, Scenario>> = { 'signup-follow-feed': signupFollowFeed, mix, celebrity, reconnect };

/**
 * Loads a built-in scenario by name, or a JavaScript or TypeScript file. `files` is the input of the `replay` scenario.
 * @throws {UsageError}
 */
export async function loadScenario(name: string, files: { follows?: string; posts?: string }, users: number): Promise<Scenario> {
  if (name === 'replay') {
    const { follows, posts } = files;
    if (follows === undefined || posts === undefined) throw new UsageError('the replay scenario needs --follows FILE and --posts FILE');
    return createReplay({ follows, posts }, users);
  }
  const known = Object.hasOwn(scenarios, name) ? scenarios[name] : undefined;
  if (known !== undefined) return known;
  if (!/[./\\]/.test(name))
    throw new UsageError(
      `there is no scenario "${name}"${hint(name, Object.keys(scenarios))}: choose one of ${Object.keys(scenarios).join(', ')}, replay, or a file such as ./mine.js`,
    );
  const file = resolve(name);
  const module = (await importFile(file)) as { default?: unknown } & Scenario;
  const scenario = (typeof module.default === 'object' && module.default !== null ? module.default : module) as Scenario;
  if (typeof scenario.begin !== 'function' && typeof scenario.act !== 'function')
    throw new UsageError(`${name} exports neither a function "begin" nor a function "act"`);
  return scenario;
}

async function importFile(file: string): Promise<object> {
  const text = await readFile(file, 'utf8').catch((cause: unknown) => {
    throw new UsageError(`the scenario cannot be read: ${(cause as Error).message}`);
  });
  try {
    return (await import(pathToFileURL(file).href)) as object;
  } catch (error) {
    throw new UsageError(`the scenario failed: ${await describeImportError(error, file, text)}`);
  }
}
