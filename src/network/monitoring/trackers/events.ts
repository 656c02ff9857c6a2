import { defineEvent } from '../../../events/event-types.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { sourceTypes } from './message.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

// The events have their own times, in milliseconds since the epoch, because a migrated tracker is older than its commit.

export const trackerFields = {
  trackerId: field.matching(isTrackerId),
  track: field.text.list().personal(),
  source: field.oneOf(sourceTypes),
  endpoint: field.nonEmptyText.orNull(),
  launchedAt: field.integer,
};

export type TrackerDefinition = ValuesOf<typeof trackerFields>;

export const trackerEvents = {
  TrackerLaunched: defineEvent('TrackerLaunched', {
    generation: 5,
    fields: trackerFields,
    affects: [],
    ifUndone: 'harmless',
    // A stopped tracker still shows its keywords, so they last as long as the account.
    redaction: { rules: [{ fields: ['track'], redact: (event) => ({ ...event, track: [] }) }], placeholder: true },
  }),

  TrackerStopped: defineEvent('TrackerStopped', {
    generation: 5,
    fields: { trackerId: field.nonEmptyText, stoppedAt: field.integer },
    affects: [],
    ifUndone: repeatEnding('stopped tracker', 'TrackerLaunched', 'trackerId'),
    ifLost: 'precaution',
    redaction: { placeholder: true },
  }),
};

export function isTrackerId(value: unknown): value is string {
  return typeof value === 'string' && /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/.test(value);
}
