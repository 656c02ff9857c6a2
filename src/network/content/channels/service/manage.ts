import { isDeepStrictEqual } from 'node:util';
import { type IdempotentInput, fail } from '../../../model/result.ts';
import { type ChannelRules, deriveChannelId, externalChannelId, parseChannelId } from '../../../model/values/channel.ts';
import { type ChannelInput, type ChannelResult, managerOf, sendToChannel } from './send.ts';
import type { Command } from '../../../../actors/decider.ts';
import type { Context } from '../../../model/context.ts';
import { mayCreateChannels } from './creators.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { parseClientCommandId } from '../../../../gateway/send-command.ts';
import { newCommandId, newTimedId, type UserId } from '../../../../events/ids.ts';
import { findCurrentView, hasOwnersRights, loadChannel } from './access.ts';
import { acceptInvitationFor } from './membership.ts';
import { isProduct, asOneAction, viewerOf } from '../../../../gateway/context.ts';
import { findExternalChannelId } from './read.ts';
import { findChannels } from '../queries.ts';
import { findAbsentManagers, findIneligibleManagers } from '../role-queries.ts';
import { parseName, parseBio } from '../../../identity/accounts/names.ts';
import { profileKinds } from '../../channel-log/subjects.ts';
import type { NotifyDefault } from '../../notify-defaults/events.ts';
import { chooseFirstDefault } from '../../notify-defaults/service.ts';
import { claimImage } from '../../../instance/media/service/claim.ts';

interface ProfileInput {
  readonly name?: string | null;
  readonly description?: string | null;
  readonly picture?: string | null;
}

interface NotifyInput {
  readonly notifyDefault?: NotifyDefault | null;
}

interface CreateInput extends ProfileInput, NotifyInput, IdempotentInput, Pick<ChannelRules, 'access'> {
  readonly name: string;
  readonly posting?: ChannelRules['posting'] | null;
  readonly externalId?: string | null;
}

type UpdateInput = ProfileInput & NotifyInput & ChannelInput & { readonly [Name in keyof ChannelRules]?: ChannelRules[Name] | null };

/** @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT, RATE_LIMITED */
export async function createChannel(context: Context, input: CreateInput): Promise<ChannelResult> {
  const { services } = context;
  const { by: managerId } = managerOf(context);
  if (!(await mayCreateChannels(context))) throw apiError('FORBIDDEN', serverMessage('error.channelCreationClosed'));
  const { externalId = null, access, posting } = input;
  const commandId = parseClientCommandId(input.commandId).commandId ?? newCommandId(services.random);
  const channelId =
    externalId === null
      ? deriveChannelId(`${managerId} ${commandId}`, services.namespace)
      : await chooseExternalChannelId(context, externalId);
  const parsed = await parseProfile(context, input);
  if (!parsed.ok) return parsed;
  const rules = { access, posting: posting ?? 'MEMBERS' };
  const notifyDefault = input.notifyDefault ?? (await chooseFirstDefault(context, rules));
  const command = { type: 'CreateChannel', profile: parsed.profile, ...rules, notifyDefault } as const;
  const owners = { ...(externalId !== null && { externalId }), ...(managerId && { managerId }) };
  const action = asOneAction(context);
  const created = await sendToChannel(action, channelId, { ...command, ...owners }, commandId);
  return managerId ? acceptInvitationFor(action, managerId, created) : created;
}

/** Concurrent requests arrive at the same id. */
async function chooseExternalChannelId(context: Context, externalId: string): Promise<UserId> {
  const { database, namespace } = context.services;
  const current = await findExternalChannelId(context, externalId);
  if (current !== undefined) return current;
  for (let number = 0; ; number += 1) {
    const id = externalChannelId(externalId, namespace, number);
    if ((await findChannels(database, [id])).get(id)?.status !== 'DELETED') return id;
  }
}

export async function updateChannel(context: Context, input: UpdateInput): Promise<ChannelResult> {
  const manager = managerOf(context);
  const view = await findCurrentView(context, input.id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const parsed = await parseProfile(context, input);
  if (!parsed.ok) return parsed;
  const { access, posting, notifyDefault } = input;
  const { channel } = view;
  const { name = channel.name, bio = channel.description, avatar = channel.picture } = parsed.profile;
  const differs = {
    NAME: name !== channel.name,
    DESCRIPTION: bio !== channel.description,
    PICTURE: !isDeepStrictEqual(avatar, channel.picture),
  };
  const command = {
    type: 'UpdateChannel',
    ...manager,
    profile: parsed.profile,
    ...(access && { access }),
    ...(posting && { posting }),
    ...(notifyDefault && { notifyDefault }),
    changed: profileKinds.filter((kind) => differs[kind]),
  } as const;
  return sendToChannel(context, channel.id, command, input.commandId);
}

/** The actor is asked even if the channel is gone, because only it can recognize a retry. */
export async function deleteChannel(context: Context, { id, commandId }: ChannelInput): Promise<ChannelResult> {
  const manager = managerOf(context);
  const channelId = parseChannelId(id);
  const view = await findCurrentView(context, id);
  if (view?.role === 'MANAGER' && !hasOwnersRights(context, view)) return fail('not-the-channel-owner', 'id');
  if (!channelId || !(view || (await loadChannel(context, channelId))?.status === 'DELETED')) return fail('channel-not-found', 'id');
  return sendToChannel(
    context,
    channelId,
    {
      type: 'DeleteChannel',
      ...manager,
      ineligible: await findIneligibleManagers(context.services.database, channelId),
      ...(isProduct(context) && { byOperator: true }),
    },
    commandId,
  );
}

/** Staff give a channel that has no manager a new one. It is a moderation decision, so that the log records it. */
export async function appointManager(
  context: Context,
  channelId: UserId,
  managerId: UserId,
  commandId: ChannelInput['commandId'],
): Promise<ChannelResult> {
  const { clock, random, database } = context.services;
  const decisionId = newTimedId(clock, random) as Extract<Command, { type: 'DecideChannel' }>['decisionId'];
  const decision = { decisionId, by: viewerOf(context), rule: '', words: '', reportIds: [] };
  const absent = await findAbsentManagers(database, channelId);
  const command = { type: 'DecideChannel', ...decision, measures: ['APPOINT_MANAGER'], managerId, absent } as const;
  return sendToChannel(context, channelId, command, commandId, 'user');
}

async function parseProfile(context: Context, { name: enteredName, description, picture }: ProfileInput) {
  const name = enteredName == null ? undefined : parseName(enteredName);
  if (enteredName != null && name === undefined) throw badUserInput(serverMessage('error.channelNameEmpty'));
  const bio = description == null ? undefined : parseBio(description, 'description');
  const avatar = typeof picture === 'string' ? await claimImage(context, 'avatar', { id: picture }) : picture;
  if (typeof picture === 'string' && avatar === undefined) return fail('media-not-found', 'picture');
  const profile = { ...(name !== undefined && { name }), ...(bio !== undefined && { bio }), ...(avatar !== undefined && { avatar }) };
  return { ok: true, profile } as const;
}
