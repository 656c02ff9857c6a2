import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../events/event-types.ts';
import { isUuid, streamOwner } from '../../events/ids.ts';
import { publicEvents } from '../../network/event-feed.ts';
import { eventTypes } from '../../network/events.ts';
import { features } from '../../network/registry.ts';

// A value is hidden unless a rule below shows it, so a new event or field needs no declaration to stay private. Not being `personal` is not
// enough: a sealed key is not personal, and the id in a mute or a vote is revealing.
//
//   an event in the event feed   numbers, booleans, and the strings that the feed publishes too
//   a site-wide event            numbers, booleans and ids
//   any other event              nothing

/** Values that are known to be harmless, although no rule shows them. */
const harmlessFields: { readonly [Type in EventType]?: readonly (keyof Extract<DomainEvent, { type: Type }>)[] } = {
  EventErased: ['erasedType'],
  PostPinned: ['postId'],
  PostUnpinned: ['postId'],
  RegistrationModeChanged: ['mode'],
  SiteRewound: ['cause'],
  DomainRuleSet: ['domain', 'severity'],
  DomainRuleRemoved: ['domain'],
};

const messagingTypes: ReadonlySet<string> = new Set(
  features.flatMap(({ events = {}, hidesEvents }) => (hidesEvents ? Object.keys(events) : [])),
);

/** Even the type and time of such an event would show who writes messages, and when. */
export function isMessagingEvent(event: DomainEvent): boolean {
  return messagingTypes.has(event.type === 'EventErased' ? event.erasedType : event.type);
}

/** Returns the fields that an operator may see. */
export async function findVisibleFields(event: DomainEvent, commit: RecordedCommit): Promise<Record<string, unknown>> {
  const isSafe = streamOwner(commit.stream) === undefined ? isSafeInSiteEvent : await findFeedRule(event, commit);
  const harmless: readonly string[] | undefined = harmlessFields[event.type];
  const personal: readonly string[] = eventTypes[event.type].personal;
  const isVisible = ([name, value]: [string, unknown]) =>
    name !== 'type' &&
    !personal.includes(name) &&
    (harmless?.includes(name) || (isSafe && [value].flat().every((item) => isSafe(item, name))));
  return Object.fromEntries(Object.entries(event).filter(isVisible));
}

type Rule = (value: unknown, field: string) => boolean;

const isPlain = (value: unknown): boolean => value === null || typeof value === 'number' || typeof value === 'boolean';

/** A secret can be a UUID too, so the field must also be named like an id. */
const isSafeInSiteEvent: Rule = (value, field) =>
  isPlain(value) || (typeof value === 'string' && isUuid(value) && /Ids?$|^by$/.test(field));

async function findFeedRule(event: DomainEvent, commit: RecordedCommit): Promise<Rule | undefined> {
  const declaration = publicEvents.find((each) => each.from === event.type && (each.when?.(event, commit) ?? true));
  if (declaration === undefined) return undefined;
  // This treats every id that could belong to a direct message as if it did.
  const data = await declaration.toData(event, { time: commit.time, events: commit.events, isPostOf: async () => false });
  const published: ReadonlySet<unknown> = new Set(Object.values(data).flat());
  return (value) => isPlain(value) || (typeof value === 'string' && published.has(value));
}
