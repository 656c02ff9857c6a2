import { isDeepStrictEqual } from 'node:util';

import type { NonEmpty, RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventTypes } from '../../../events/event-types.ts';
import { packEventPosition } from '../../../events/position.ts';
import { applyRule, isRedacted, redactedMetadata, redactionOf } from '../../../events/redaction.ts';
import type { Holds } from '../../../network/moderation/evidence/holds/tracker.ts';
import type { ErasureScope, Hold } from '../plan.ts';
import type { Endings } from './endings.ts';

export interface RedactionContext {
  readonly types: EventTypes;
  readonly scope: ErasureScope;
  readonly endings: Endings;
  readonly holds: Pick<Holds, 'keeping'>;
}

interface Redacted<Value> {
  /** The same object if nothing was erased. */
  readonly value: Value;
  /** The holds that kept something from being erased. */
  readonly heldBy: readonly Hold[];
}

/** Changes only the events and the metadata. Positions, cursors and the links within a stream depend on everything else. */
export function redactCommit(commit: RecordedCommit, context: RedactionContext): Redacted<RecordedCommit> {
  if (commit.commit > context.scope.cutoff) return { value: commit, heldBy: [] };
  const results = commit.events.map((_, index) => redactEvent(commit, index, context));
  const heldBy = results.flatMap((result) => result.heldBy);
  const isChanged = results.some(({ value }, index) => value !== commit.events[index]);
  if (!isChanged && (heldBy.length > 0 || !isMetadataDue(commit, context))) return { value: commit, heldBy };
  const events = results.map(({ value }) => value) as unknown as NonEmpty<DomainEvent>;
  return { value: { ...commit, metadata: redactedMetadata(commit), events }, heldBy };
}

function redactEvent({ commit, stream, events }: RecordedCommit, index: number, context: RedactionContext): Redacted<DomainEvent> {
  const { types, endings, holds } = context;
  const original = events[index]!;
  const redaction = redactionOf(original, types);
  const heldBy: Hold[] = [];
  let value = original;
  for (const rule of redaction?.rules ?? [])
    for (const item of rule.items?.(original) ?? [undefined]) {
      if (!endings.isDue(rule, original, stream, packEventPosition(commit, index), item)) continue;
      const redacted = applyRule(rule, value, item);
      if (redacted === value) continue;
      const keeping = rule.fields.flatMap((field) => holds.keeping(commit, index, field));
      for (const hold of keeping) heldBy.push(hold);
      if (keeping.length === 0) value = redacted;
    }
  const isReplaced = redaction?.placeholder && heldBy.length === 0 && endings.endOfStream(stream) !== undefined;
  return { value: isReplaced ? { type: 'EventErased', erasedType: original.type } : value, heldBy };
}

/** Whether a commit loses its command id and fingerprint although its events stay the same. */
function isMetadataDue(commit: RecordedCommit, { endings, scope }: RedactionContext): boolean {
  if (commit.metadata === undefined) return false;
  // `log copy --forget` of earlier releases kept the command id.
  if (isRedacted(commit)) return !isDeepStrictEqual(commit.metadata, redactedMetadata(commit));
  if (commit.commit <= (endings.endOfStream(commit.stream) ?? 0)) return true;
  // The input of a command that changed nothing is unknown. It may have been deleted content, such as a word that was muted twice.
  return commit.events[0].type === 'CommandNoted' && commit.time <= scope.deletedBy && endings.hasEndingsIn(commit.stream);
}
