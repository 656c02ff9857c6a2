import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { userStreamOf, type StreamName } from '../../events/ids.ts';
import { isRedacted, redactionOf } from '../../events/redaction.ts';
import type { ContentKey } from '../../events/redaction-rules.ts';
import { eventTypes } from '../../network/events.ts';

// Erasure empties an event because a later event deleted its content. Cutting the log between the two would revive a blank post, or an
// account without its follows. This file finds such events, so that the recovered log can delete their content again.

/** An event that removes the remains of erased content. */
export type Repair = DomainEvent | 'password';

interface ErasedInStream {
  /** By the first key of the field's redaction rule, which identifies the content. */
  readonly repairs: Map<string, Repair>;
  /** Maps the rule's other keys, such as that of a keyword's filter, to the first keys. */
  readonly children: Map<string, string[]>;
  /** The later deletion of the whole stream, which has been erased. It replaces all other repairs. */
  ending?: DomainEvent;
}

export class ErasedContent {
  readonly #streams = new Map<StreamName, ErasedInStream>();
  readonly #endedStreams = new Set<StreamName>();

  /** Takes each commit up to the recovery point. */
  keep(commit: RecordedCommit): void {
    const { stream, events } = commit;
    if (isRedacted(commit) && !this.#streams.has(stream)) this.#streams.set(stream, { repairs: new Map(), children: new Map() });
    this.append(stream, events, isRedacted(commit));
  }

  /** Takes what the recovery carries over, which makes most repairs unnecessary. */
  append(stream: StreamName, events: readonly DomainEvent[], mayBeErased = true): void {
    const erased = this.#streams.get(stream);
    if (erased === undefined) return;
    for (const event of events) {
      for (const key of endedKeys(event, stream)) {
        if (typeof key === 'string') for (const each of [key, ...(erased.children.get(key) ?? [])]) erased.repairs.delete(each);
        else if ('stream' in key) {
          this.#streams.delete(key.stream);
          this.#endedStreams.add(key.stream);
        }
      }
      track(erased, event, mayBeErased);
    }
  }

  /** Takes each later commit, unless the point lacks its account. An erasure of an account also redacts the commit that deleted it. */
  omit(commit: RecordedCommit): void {
    const { stream, events } = commit;
    if (!isRedacted(commit)) return;
    // An event that is carried over may have been erased too.
    if (!this.#streams.has(stream)) this.#streams.set(stream, { repairs: new Map(), children: new Map() });
    const ending = events.find((event) => endedKeys(event, stream).some((key) => typeof key === 'object' && 'stream' in key));
    if (ending) this.#streams.get(stream)!.ending = ending;
  }

  repairs(): Map<StreamName, Repair[]> {
    // Deleting an account also deletes other users' notes about it.
    const isNeeded = (repair: Repair) =>
      repair === 'password' || repair.type !== 'PrivateNoteCleared' || !this.#endedStreams.has(userStreamOf(repair.otherId));
    const needed = [...this.#streams].map(
      ([stream, { ending, repairs }]) => [stream, ending ? [ending] : [...repairs.values()].filter(isNeeded)] as const,
    );
    return new Map(needed.filter(([, all]) => all.length > 0));
  }
}

function endedKeys(event: DomainEvent, stream: StreamName): ContentKey[] {
  return [redactionOf(event, eventTypes)?.ends?.(event, stream) ?? []].flat();
}

/** The latest version of some content decides whether it needs a repair. */
function track(erased: ErasedInStream, event: DomainEvent, mayBeErased: boolean): void {
  for (const rule of redactionOf(event, eventTypes)?.rules ?? []) {
    if (!('repair' in rule) || typeof rule.repair !== 'function' || !rule.fields.some((field) => field in event)) continue;
    const [key = String(rule.fields[0]), ...parents] = [rule.until(event)].flat().filter((each) => typeof each === 'string');
    // An event's definition cannot name the type of all events, which is derived from it.
    const repair = mayBeErased && (rule.repair(event) as Repair | false);
    if (repair === false) {
      erased.repairs.delete(key);
      continue;
    }
    erased.repairs.set(key, repair);
    for (const parent of parents) erased.children.set(parent, [...(erased.children.get(parent) ?? []), key]);
  }
}
