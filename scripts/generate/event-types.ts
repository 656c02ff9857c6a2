import { publicEvents } from '../../src/network/event-feed.ts';
import type { PublicFields } from '../../src/network/model/declarations/public-event.ts';

/** The fields of every event, besides `type` and `data`. */
export const envelopeFields: PublicFields = {
  id: ['string', 'Identifies the event, and is a cursor for `after`. A later event has a greater id when you compare them as strings.'],
  time: ['string', 'When the event was recorded, in ISO 8601 format. Clocks can be corrected, so order events by `id`.'],
  position: ['string', 'Pass it as `atLeast` to a query that must reflect the event.'],
  userId: ['string', 'The user who acted, or whom a moderator acted on.'],
  externalId: ['string | null', "That user's id in your product, or null if they had none at the time."],
  redacted: [
    'boolean | undefined',
    'True if deleted or replaced content has been erased from the event. An empty value may then not be the original one.',
  ],
};

/** Several stored events can share one public type. */
export const sortedPublicEvents = [...new Map(publicEvents.map((event) => [event.type, event])).values()].toSorted((a, b) =>
  a.type < b.type ? -1 : 1,
);

export function describeFields(fields: PublicFields): { name: string; type: string; description: string }[] {
  return Object.entries(fields).map(([name, [type, description]]) => ({
    name: type.endsWith(' | undefined') ? `${name}?` : name,
    type: type.replace(' | undefined', ''),
    description,
  }));
}

/** The client's types of the event feed. */
export function eventTypesModule(): string {
  const members = (fields: PublicFields): string =>
    describeFields(fields)
      .map(({ name, type, description }) => `    /** ${description} */\n    readonly ${name}: ${type};\n`)
      .join('');
  const data = sortedPublicEvents.map(({ type, description, fields }) => {
    const shape = Object.keys(fields).length === 0 ? 'Record<string, never>' : `{\n${members(fields)}  }`;
    return `  /** ${description} */\n  '${type}': ${shape};\n`;
  });
  return `// Generated from each feature's public-events.ts by \`npm run generate\`. Do not edit.

/**
 * The type of an event. Any release may add types. The pattern that begins with \`%\` stands for those, so that a \`switch\` needs a default
 * case. Plain \`string\` would keep \`type\` from narrowing \`data\`.
 */
export type FeedEventType = keyof EventData | \`%\${string}\`;

/** An event of the feed. Check \`type\` to narrow \`data\`, and ignore the types that you do not know. */
export type FeedEvent<Type extends FeedEventType = FeedEventType> = {
  [Each in Type]: {
    readonly type: Each;
    readonly data: Each extends keyof EventData ? EventData[Each] : Readonly<Record<string, unknown>>;
${members(envelopeFields)}  };
}[Type];

/** The response of \`GET /events\`, and the body of a webhook. */
export interface FeedPage<Type extends FeedEventType = FeedEventType> {
  readonly events: readonly FeedEvent<Type>[];
  /** The \`after\` of the next request. It advances even if no event matched. */
  readonly next: string;
  /** False if the page reached the end of the log. */
  readonly hasMore: boolean;
}

interface EventData {
${data.join('')}}
`;
}
