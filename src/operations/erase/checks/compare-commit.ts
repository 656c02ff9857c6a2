import { isDeepStrictEqual } from 'node:util';
import type { DomainEvent } from '../../../events/event-types.ts';
import { streamOwner } from '../../../events/ids.ts';
import { isRedacted } from '../../../events/redaction.ts';
import { eventTypes } from '../../../network/events.ts';
import { nameCommit, unsafe, type CommitPair } from './difference.ts';

/** Positions, cursors and the chains of streams depend on these. */
const envelope = ['commit', 'stream', 'firstVersion', 'predecessor', 'time'] as const;

/** Checks what holds for a commit regardless of later ones, and returns whether its events differ. */
export function compareCommit([original, copy]: CommitPair): boolean {
  const failure = (what: string) => unsafe(nameCommit(original), what);
  for (const field of envelope) if (original[field] !== copy[field]) throw failure(`its "${field}"`);
  if (original.events.length !== copy.events.length) throw failure('its number of events');
  const isSameCommand =
    original.metadata?.commandId === copy.metadata?.commandId && original.metadata?.fingerprint === copy.metadata?.fingerprint;
  if (!isSameCommand && !isRedacted(copy)) throw failure('its command id or fingerprint');
  if (original.events.every((event, index) => isDeepStrictEqual(event, copy.events[index]))) return false;

  for (const [index, before] of original.events.entries()) {
    const after = copy.events[index]!;
    if (after.type === 'EventErased' && after.erasedType === before.type && streamOwner(original.stream)) continue;
    const personal: readonly string[] = eventTypes[before.type].personal;
    const field = changedFields(before, after).find((name) => !personal.includes(name));
    if (field !== undefined) throw failure(`the field "${field}", which is not personal`);
  }
  return true;
}

function changedFields(before: DomainEvent, after: DomainEvent): string[] {
  const names = Object.keys({ ...before, ...after }) as (keyof DomainEvent)[];
  return names.filter((name) => !isDeepStrictEqual(before[name], after[name]));
}
