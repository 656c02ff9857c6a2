import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { isImage } from '../../model/values/image.ts';
import { channelAccesses, channelPostings, parseChannelId } from '../../model/values/channel.ts';
import { defineCommand, accept, reject, type ActorState } from '../../../actors/decider.ts';
import { parseExternalId } from '../../identity/external-users/external-id.ts';
import { type ChannelState, byField, initialChannelState, channelHandlers, checkChannelCommand } from './state.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { PinsState } from '../pins/commands.ts';
import type { PostsState } from '../posts/commands.ts';
import { logAction, profileKinds, profileParts, switched } from '../channel-log/subjects.ts';
import { notifyDefaultField } from '../notify-defaults/events.ts';
import { ineligibleField, lacksOwnership, type OwnershipState } from './ownership/commands.ts';

const profile = {
  name: field.nonEmptyText.where((name) => name.length <= limits.nameBytesMax).optional(),
  bio: field.text.where((bio) => bio.length <= limits.bioBytesMax).optional(),
  avatar: field.matching(isImage).orNull().optional(),
};

const [access, posting] = [field.oneOf(channelAccesses), field.oneOf(channelPostings)];

const createChannel = defineCommand('CreateChannel', {
  rateLimit: 'profile',
  format: 8,
  fields: {
    profile: field.record(profile),
    access,
    posting,
    externalId: field.id(parseExternalId).optional(),
    managerId: field.userId.optional(),
    notifyDefault: notifyDefaultField.optional(),
  },
  fingerprint: (command) => [command.profile.name, command.access],
  decide(command, { registered }: ChannelState) {
    if (registered) return accept();
    const { externalId, managerId: userId } = command;
    const events: UserEvent[] = [{ type: 'ChannelCreated', access: command.access, posting: command.posting }];
    if (externalId !== undefined) events.push({ type: 'ExternalIdLinked', externalId });
    events.push({ type: 'ProfileChanged', ...command.profile });
    if (command.access !== 'OPEN') events.push({ type: 'AccountLocked' });
    if (command.notifyDefault) events.push({ type: 'ChannelNotifyDefaultSet', setting: command.notifyDefault });
    // The creator joins through their own actor. If that step is lost, they find the invitation.
    if (userId !== undefined) events.push({ type: 'ChannelManagerAdded', userId }, { type: 'ChannelInvitationSent', userId });
    return accept(...events);
  },
});

export const updateFields = {
  profile: field.record(profile),
  access: access.optional(),
  posting: posting.optional(),
  notifyDefault: notifyDefaultField.optional(),
};

export const updateChannel = defineCommand('UpdateChannel', {
  rateLimit: 'profile',
  format: 8,
  fields: {
    by: byField,
    ...updateFields,
    /** The parts of `profile` that differ from the present ones, since a form sends them all. Without it, nothing enters the channel's log. */
    changed: field.oneOf(profileKinds).list().optional(),
  },
  fingerprint: (command) => [
    command.profile,
    command.access ?? null,
    command.posting ?? null,
    ...(command.notifyDefault ? [command.notifyDefault] : []),
  ],
  decide(command, state: ChannelState & ActorState) {
    const { by, changed, notifyDefault } = command;
    const before = state.channel!;
    const after = { access: command.access ?? before.access, posting: command.posting ?? before.posting };
    // Authors chose their words for one of these audiences, and readers may have copied what was open.
    if ((after.access === 'OPEN') !== (before.access === 'OPEN')) return reject('channel-access-fixed');
    const parts = Object.entries(command.profile).filter(([part]) => changed?.some((kind) => profileParts[kind] === part) ?? true);
    const events: UserEvent[] = parts.length > 0 ? [{ type: 'ProfileChanged', ...Object.fromEntries(parts) }] : [];
    const rules = [
      { kind: 'ACCESS' as const, before: before.access, after: after.access },
      { kind: 'POSTING' as const, before: before.posting, after: after.posting },
    ].filter((rule) => rule.before !== rule.after);
    if (rules.length > 0) events.push({ type: 'ChannelRulesChanged', ...after });
    if (notifyDefault && notifyDefault !== state.notifyDefault) events.push({ type: 'ChannelNotifyDefaultSet', setting: notifyDefault });
    const formerDefault = state.notifyDefault ?? 'OFF';
    const notifications = { kind: 'NOTIFY_DEFAULT' as const, before: formerDefault, after: notifyDefault ?? formerDefault };
    const actions = changed
      ? [...changed.map((kind) => ({ kind })), ...rules, ...(notifications.after === formerDefault ? [] : [notifications])]
      : [];
    return accept(...events, ...actions.map((action) => logAction(by, { ...action, targetId: state.userId })));
  },
});

const deleteChannel = defineCommand('DeleteChannel', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { by: byField, byOperator: field.flag, ineligible: ineligibleField.optional() },
  fingerprint: [],
  decide: (command, state: OwnershipState) =>
    lacksOwnership(command, state) ? reject('not-the-channel-owner') : accept({ type: 'AccountDeleted' }),
});

const suspendChannel = defineCommand('SuspendChannel', {
  rateLimit: 'unlimited',
  format: 8,
  // No gateway sets `staffId`, because staff send `DecideChannel`.
  fields: { suspended: field.boolean, staffId: field.userId.optional(), byOperator: operatorOnly },
  fingerprint: ['suspended'],
  decide({ suspended, staffId }, { standing }: ChannelState) {
    if (suspended === (standing === 'suspended')) return accept();
    return accept(
      { type: 'ChannelModerated', ...(staffId && { by: staffId }) },
      { type: suspended ? 'AccountSuspended' : 'AccountRestored' },
    );
  },
});

export const pinChannelPost = defineCommand('PinChannelPost', {
  format: 8,
  fields: {
    by: byField,
    postId: field.id(parsePostId),
    pinned: field.boolean,
    /** The pinned posts that have been deleted. Their authors' actors recorded that, so this one does not know. */
    deleted: field.id(parsePostId).list(limits.pinsMax),
    /** The change enters the channel's log. */
    logged: field.flag,
  },
  fingerprint: ['postId', 'pinned'],
  decide({ by, postId, pinned, deleted, logged }, { pins }: PinsState) {
    const change = (id: typeof postId, isOn: boolean): UserEvent[] => [
      { type: isOn ? 'PostPinned' : 'PostUnpinned', postId: id },
      ...(logged ? [logAction(by, { kind: 'PIN', targetId: id, ...switched(isOn) })] : []),
    ];
    if (pinned === (pins?.has(postId) ?? false)) return accept();
    if (!pinned) return accept(...change(postId, false));
    const stale = deleted.filter((id) => pins?.has(id));
    if ((pins?.size ?? 0) - stale.length >= limits.pinsMax) return reject('too-many-pins');
    return accept(...stale.flatMap((id) => change(id, false)), ...change(postId, true));
  },
});

/** Records only the id of a request that had nothing to change, so that its retry cannot undo a later change. See `unchanged`. */
const noteRequest = defineCommand('NoteChannelRequest', {
  format: 11,
  fields: { standsFor: field.matching((value): value is readonly unknown[] => Array.isArray(value)), byOperator: operatorOnly },
  fingerprint: [],
  standsFor: ({ standsFor }) => standsFor,
  decide: () => accept(),
});

export const channelCommands = {
  initial: initialChannelState,
  rejections: ['channel-not-found', 'not-a-channel-manager', 'channel-suspended', 'channel-access-fixed', 'too-many-pins'],
  commands: [createChannel, updateChannel, deleteChannel, suspendChannel, pinChannelPost, noteRequest],
  handlers: channelHandlers,
  guard: checkChannelCommand,
} as const;

/** Deletes a post permanently, which managers do only to their own. It is sent to the author's actor. */
const removeChannelPost = defineCommand('RemoveChannelPost', {
  rateLimit: 'unlimited',
  format: 8,
  fields: {
    postId: field.id(parsePostId),
    managerId: field.userId.optional(),
    byOperator: operatorOnly,
    /** Set if the author is to be notified. */
    channelId: field.id(parseChannelId).optional(),
    reason: field.nonEmptyText.where((reason) => reason.length <= limits.moderationWordsBytesMax).optional(),
  },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, managerId, byOperator, channelId, reason }, { posts }: PostsState) {
    if (!posts?.has(postId)) return accept();
    const notice = channelId && { channelId, ...(reason && { reason }) };
    return accept(
      { type: 'ChannelPostRemoved', postId, ...(managerId && { by: managerId }), ...notice },
      { type: 'PostDeleted', postId, byOperator },
    );
  },
});

export const channelPostCommands = { initial: {}, rejections: [], commands: [removeChannelPost], handlers: {} } as const;
