import type { PublicFields } from '../../src/network/model/declarations/public-event.ts';
import { describeFields, envelopeFields, sortedPublicEvents } from '../generate/event-types.ts';
import { code, page, table } from './markdown.ts';

export function eventsPage(): string {
  return page(
    'Event types',
    'This page lists the events of [the event feed](../building/events.md), which are derived from the [stored events](stored-events.md). Every event has a `type`, a `data` object, and these fields:',
    fieldTable(envelopeFields),
    'Each section below describes one type and its `data`. "The user" is the one in `userId`, and `?` marks a field that can be absent. Ids and times have the same form as in the GraphQL API.',
    ...sortedPublicEvents.flatMap(({ type, description, fields }) => [`## ${type}`, description, fieldTable(fields)]),
  );
}

function fieldTable(fields: PublicFields): string {
  const rows = describeFields(fields).map(({ name, type, description }) => [code(name), code(type), description]);
  return table(['Field', 'Type', 'Description'], rows);
}
