import type { EventLog } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { streamOwner, type StreamName } from '../../../events/ids.ts';
import { lossRules } from '../../../network/events.ts';
import { noPassword } from '../../../network/identity/accounts/login-methods.ts';
import { announcementStream } from '../../../network/moderation/announcements/events.ts';
import { features } from '../../../network/registry.ts';
import { findSystemStream } from '../../../network/system-streams.ts';
import type { Addition } from './recreate-events.ts';

// If a lost commit may have restricted something that cannot be recreated, whatever it may have protected is closed. The operator can undo
// each of these steps.

export interface LostCommit {
  readonly commit: number;
  readonly stream: StreamName | undefined;
  /** True if the read models have applied and counted its events. */
  readonly isWitnessed: boolean;
}

const membersOnly: DomainEvent = { type: 'MembersOnlyEnabled' };
const closedRegistration: DomainEvent = { type: 'RegistrationModeChanged', mode: 'CLOSED' };

/** The strictest value of each setting. Any other setting makes the site members-only, which also pauses federation. */
const strictest: readonly DomainEvent[] = [
  membersOnly,
  closedRegistration,
  { type: 'OperatorsChanged', operatorIds: [] },
  { type: 'SmallCommunitySet', on: false },
  { type: 'LinkPreviewsSet', enabled: false },
  { type: 'ChannelCreatorsSet', creators: 'NOBODY' },
  { type: 'OutboundBlocked' },
];

const settings = features.flatMap((feature) => feature.settings ?? []);
const inSystemStream = (event: DomainEvent): Addition => ({ stream: findSystemStream(event)!, event });

function mayRestrict(type: string): boolean {
  const rule = lossRules.get(type) ?? 'harmless';
  return (typeof rule === 'string' ? rule : rule.otherwise) !== 'harmless';
}

/** `types` are those of the witnessed events that could not be recreated. */
export async function findPrecautions(lost: readonly LostCommit[], types: readonly string[], log: EventLog): Promise<Addition[]> {
  const additions: Addition[] = [];
  for (const { stream, events } of settings) {
    const isCounted = events.some((type) => types.includes(type));
    const last = lost.findLast((each) => each.stream === stream || (each.stream === undefined && isCounted));
    if (last === undefined) continue;
    const [closing, head] = [strictest.find(({ type }) => events.includes(type)), await log.head(stream)];
    if (closing === undefined && events.some(mayRestrict)) additions.push(inSystemStream(membersOnly));
    if (closing && (head === 'no-stream' || head.position.commit < last.commit)) additions.push({ stream, event: closing });
  }

  const isAnyAtRisk = types.some((type) => mayRestrict(type) && !settings.some(({ events }) => events.includes(type as EventType)));
  for (const { commit, stream, isWitnessed } of lost) {
    if (isWitnessed && !isAnyAtRisk) continue;
    if (stream === undefined || stream === announcementStream) additions.push(inSystemStream(membersOnly));
    if (stream === undefined || stream.startsWith('invitation-')) additions.push(inSystemStream(closedRegistration));
    else if (streamOwner(stream) !== undefined) additions.push(...(await closeAccount(stream, isWitnessed ? 0 : commit, log)));
  }
  return additions;
}

/**
 * Also removes a password that is older than `unknownCommit`, which may have replaced it, and cancels a deferred deletion, as the lost
 * commit may have done.
 */
export async function closeAccount(stream: StreamName, unknownCommit: number, log: EventLog): Promise<Addition[]> {
  let [exists, isSuspended, hasOldPassword, awaitsDeletion] = [false, false, false, false];
  for await (const batch of log.read(stream))
    for (const { commit, events } of batch)
      for (const event of events) {
        exists ||= event.type === 'UserRegistered' || event.type === 'ChannelCreated';
        if (event.type === 'AccountSuspended' || event.type === 'AccountRestored') isSuspended = event.type === 'AccountSuspended';
        if (event.type === 'DeletionDeferred' && !event.postId) awaitsDeletion = true;
        if (event.type === 'AccountRestored' || event.type === 'DeletionCanceled') awaitsDeletion = false;
        if ('passwordHash' in event) hasOldPassword = commit < unknownCommit && event.passwordHash !== noPassword;
      }
  // The stream of a name may have only claims.
  if (!exists) return [];
  const events: DomainEvent[] = isSuspended ? [] : [{ type: 'AccountSuspended' }];
  if (hasOldPassword) events.push({ type: 'PasswordChanged', passwordHash: noPassword });
  if (awaitsDeletion) events.push({ type: 'DeletionCanceled' });
  return events.map((event) => ({ stream, event }));
}
