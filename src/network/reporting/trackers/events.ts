import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { sourceTypes, type SourceType } from './message.ts';

// The events have their own times, in milliseconds since the epoch, because a migrated tracker is older than its commit.

export type TrackerDefinition = {
  readonly trackerId: string;
  readonly track: readonly string[];
  readonly source: SourceType;
  readonly endpoint: string | null;
  readonly launchedAt: number;
};

type TrackerLaunched = { readonly type: 'TrackerLaunched' } & TrackerDefinition;
type TrackerStopped = { readonly type: 'TrackerStopped'; readonly trackerId: string; readonly stoppedAt: number };

export const trackerEvents = {
  TrackerLaunched: defineEvent<TrackerLaunched, [string, readonly string[], SourceType, string | null, number]>({
    version: 1,
    generation: 5,
    personal: ['track'],
    // A stopped tracker still shows its keywords, so they last as long as the account.
    redaction: { rules: [{ fields: ['track'], redact: (event) => ({ ...event, track: [] }) }], placeholder: true },
    toFields: ({ trackerId, track, source, endpoint, launchedAt }) => [trackerId, track, source, endpoint, launchedAt],
    fits: ([trackerId, track, source, endpoint, launchedAt, ...rest]) =>
      isDefinition({ trackerId, track, source, endpoint, launchedAt }) && rest.length === 0,
    fromFields: ([trackerId, track, source, endpoint, launchedAt]) => ({
      type: 'TrackerLaunched',
      trackerId,
      track,
      source,
      endpoint,
      launchedAt,
    }),
  }),

  TrackerStopped: defineEvent<TrackerStopped, [string, number]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ trackerId, stoppedAt }) => [trackerId, stoppedAt],
    fits: ([trackerId, stoppedAt, ...rest]) => isId(trackerId) && Number.isSafeInteger(stoppedAt) && rest.length === 0,
    fromFields: ([trackerId, stoppedAt]) => ({ type: 'TrackerStopped', trackerId, stoppedAt }),
  }),
};

export function isDefinition(fields: Record<keyof TrackerDefinition, unknown>): fields is TrackerDefinition {
  const { trackerId, track, source, endpoint, launchedAt } = fields;
  return (
    isTrackerId(trackerId) &&
    Array.isArray(track) &&
    track.every(isText) &&
    sourceTypes.includes(source as SourceType) &&
    (endpoint === null || isId(endpoint)) &&
    Number.isSafeInteger(launchedAt)
  );
}

export function isTrackerId(value: unknown): value is string {
  return typeof value === 'string' && /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/.test(value);
}
