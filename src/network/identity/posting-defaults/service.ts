import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { toResult, type Result } from '../../model/result.ts';
import { recordKeyNow } from '../../model/unrecorded-rows/record-keys.ts';
import { unrecordedPostingDefaults } from './unrecorded-rows.ts';
import { findSettings, readSettingsFromLog } from './queries.ts';
import { privacyName, type Privacy, type Setting } from './setting.ts';

export interface PostingDefaults {
  readonly privacy: Privacy;
  readonly sensitive: boolean;
  readonly language: string | null;
}

const readModelWaitMs = 1_000;

/**
 * The viewer's defaults for an app's composer. Pass `exact` if a write depends on them: a read model that lags or is being rebuilt could
 * otherwise make a post public.
 */
export async function getPostingDefaults(context: Context, { exact = false } = {}): Promise<PostingDefaults> {
  const { services, loaders } = context;
  const userId = viewerOf(context);
  const needsLog = exact && !(await catchesUp(services));
  const [settings, { locked }] = await Promise.all([findSettings(services.database, userId), loaders.relations.load(userId)]);
  const newest = (needsLog ? settings.concat(await readSettingsFromLog(services.evidenceLog, userId)) : settings).toReversed();
  return {
    privacy: (newest.find(({ name }) => name === privacyName(locked))?.value as Privacy | undefined) ?? (locked ? 'private' : 'public'),
    sensitive: newest.find((setting) => setting.name === 'sensitive')?.value ?? false,
    language: newest.find((setting) => setting.name === 'language')?.value ?? null,
  };
}

export async function choosePostingDefault(context: Context, setting: Setting): Promise<Result> {
  await recordKeyNow(context.services, unrecordedPostingDefaults, viewerOf(context));
  return toResult(await sendCommand(context, { type: 'ChoosePostingDefault', ...setting }, null), 'value');
}

async function catchesUp(services: NetworkServices): Promise<boolean> {
  const tail = await services.logTail();
  return tail === undefined || services.caughtUp.waitFor(['network'], tail, readModelWaitMs);
}
