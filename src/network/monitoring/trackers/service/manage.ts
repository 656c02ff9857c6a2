import { hash } from 'node:crypto';
import { newCommandId, type CommandId, type UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Failure, type IdempotentInput, type Result } from '../../../model/result.ts';
import { recordKeyNow } from '../../../model/unrecorded-rows/record-keys.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import type { TrackerDefinition } from '../events.ts';
import { unrecordedTrackers } from '../unrecorded-rows.ts';
import { parseKeywords } from '../matcher.ts';
import type { SourceType } from '../message.ts';
import { startCollecting, stopCollecting } from '../progress.ts';
import type { TrackerRow } from '../store.ts';
import { getTracker, positionNow } from './read.ts';

export interface LaunchInput extends IdempotentInput {
  readonly track: readonly string[];
  readonly source: SourceType;
  readonly endpoint?: string | null;
}

type TrackerResult = Result<{ readonly tracker: TrackerRow }>;

export async function launchTracker(context: Context, input: LaunchInput): Promise<TrackerResult> {
  const { services } = context;
  const owner = viewerOf(context);
  for (const keyword of input.track) checkStorable(keyword, 'track');
  const track = parseKeywords(input.track);
  if (track === undefined) return fail('track-invalid', 'track');
  const { source, endpoint = null } = input;
  const stream = services.trackerSources({ type: source, name: endpoint });
  if (stream === undefined) return fail('source-not-allowed', 'endpoint');
  const commandId = readCommandId(input.commandId, context);
  const trackerId = trackerIdOf(owner, commandId);
  if ((await services.trackers.findLaunched(owner, trackerId, commandId)) === null) {
    const definition = { trackerId, track, source, endpoint, launchedAt: Math.floor(services.clock.now()) };
    const failure = await launch(context, definition, commandId, await stream.now());
    if (failure) return failure;
  }
  const tracker = await services.trackers.findLaunched(owner, trackerId, commandId);
  if (tracker?.source !== source || tracker.endpoint !== endpoint || tracker.track.join('\n') !== track.join('\n'))
    return fail('command-id-reused', 'commandId');
  return { ok: true, tracker, commandId, position: await positionNow(context) };
}

export async function stopTracker(context: Context, input: { readonly id: string } & IdempotentInput): Promise<TrackerResult> {
  const { services } = context;
  const owner = viewerOf(context);
  const commandId = readCommandId(input.commandId, context);
  const before = await getTracker(context, input.id);
  if (before === null) return fail('tracker-not-found', 'id');
  const [trackerId, stoppedAt] = [before.id, Math.floor(services.clock.now())];
  await recordKeyNow(services, unrecordedTrackers, owner);
  const reply = await sendCommand(context, { type: 'StopTracker', trackerId, stoppedAt }, null);
  if (!reply.accepted) return fail(reply.rejection);
  await services.database.transaction({}, (db) => stopCollecting(db, trackerId, stoppedAt));
  return { ok: true, tracker: (await getTracker(context, trackerId)) ?? before, commandId, position: await positionNow(context) };
}

async function launch(context: Context, tracker: TrackerDefinition, commandId: CommandId, cursor: string): Promise<Failure | void> {
  const { services } = context;
  const owner = viewerOf(context);
  await recordKeyNow(services, unrecordedTrackers, owner);
  const reply = await sendCommand(context, { type: 'LaunchTracker', tracker }, commandId);
  if (!reply.accepted) return reply.rejection === 'command-id-reused' ? fail(reply.rejection, 'commandId') : fail(reply.rejection);
  return services.database.transaction({}, (db) => startCollecting(db, { ...tracker, owner, commandId }, cursor));
}

/** A retry finds its tracker by this id, even after the actor has forgotten the command. The derivation must never change. */
function trackerIdOf(owner: UserId, commandId: CommandId): string {
  return hash('sha256', `${owner} ${commandId}`).replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
}

function readCommandId(input: string | null | undefined, { services }: Context): CommandId {
  return parseClientCommandId(input).commandId ?? newCommandId(services.random);
}
