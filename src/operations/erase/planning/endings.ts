import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventTypes } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { redactionOf } from '../../../events/redaction.ts';
import type { ContentKey, ContentKeys, RedactionRule } from '../../../events/redaction-rules.ts';
import { LargeMap } from '../../../platform/collections/large-collections.ts';
import { DigestMap } from './digest-map.ts';
import { isInFuture } from '../../../network/instance/erasure/state.ts';

/**
 * Records the last position at which each content key ended, counting only events that are past the grace period. Content before that
 * position is due for erasure. Memory use grows with the number of deletions and replacements, not with live content.
 */
export class Endings {
  readonly #types: EventTypes;
  readonly #deletedBy: number;
  readonly #now: number;
  /** Endings that a wrong clock dated in the future. They are past the grace period once a later commit is. */
  readonly #undated: { readonly key: ContentKey; readonly stream: StreamName; readonly commit: number; readonly place: number }[] = [];
  readonly #keys = new DigestMap();
  /** The last position at which a replacing event listed each item. */
  readonly #items = new DigestMap();
  readonly #streamsWithEndings = new DigestMap();
  /** The commit that ended each stream. Every commit is looked up here, so it avoids the cost of a digest. */
  readonly #streams = new LargeMap<StreamName, number>();

  constructor(types: EventTypes, deletedBy: number, now = Infinity) {
    this.#types = types;
    this.#deletedBy = deletedBy;
    this.#now = now;
  }

  add({ commit, stream, time, events }: Pick<RecordedCommit, 'commit' | 'stream' | 'time' | 'events'>): void {
    if (time <= this.#deletedBy && this.#undated.length > 0)
      for (const each of this.#undated.splice(0)) this.#end(each.key, each.stream, each.commit, each.place);
    for (const [index, event] of events.entries()) {
      const redaction = redactionOf(event, this.#types);
      if (redaction?.ends === undefined) continue;
      const place = packEventPosition(commit, index);
      const items = redaction.rules?.flatMap((rule) => rule.items?.(event) ?? []) ?? [];
      for (const key of toList(redaction.ends(event, stream))) {
        for (const item of items) this.#items.raise(nameOf(key, stream, item), place);
        // Only the commit's time counts. The dates in ids and in imported history can be years older.
        if (time <= this.#deletedBy) this.#end(key, stream, commit, place);
        else if (isInFuture(time, this.#now)) this.#undated.push({ key, stream, commit, place });
      }
    }
  }

  #end(key: ContentKey, stream: StreamName, commit: number, place: number): void {
    this.#streamsWithEndings.raise(stream, place);
    if (isStreamKey(key)) this.#streams.set(key.stream, commit);
    else this.#keys.raise(nameOf(key, stream), place);
  }

  /** Returns the number of the commit that ended the whole stream. */
  endOfStream(stream: StreamName): number | undefined {
    return this.#streams.get(stream);
  }

  hasEndingsIn(stream: StreamName): boolean {
    return this.#streamsWithEndings.get(stream) > 0;
  }

  /** Returns the packed position before which content with this key is due, or 0 if none is. */
  endOf(key: ContentKey, stream: StreamName): number {
    if (this.endOfStream(stream) !== undefined) return Infinity;
    if (isStreamKey(key)) return this.endOfStream(key.stream) === undefined ? 0 : Infinity;
    return this.#keys.get(nameOf(key, stream));
  }

  /** Whether a rule applies to the event at the packed position `place`, or to one of its items. */
  isDue(rule: RedactionRule<DomainEvent>, event: DomainEvent, stream: StreamName, place: number, item?: string): boolean {
    if ('outlivesStream' in rule) return toList(rule.until(event)).some((key) => this.#keys.get(nameOf(key, stream)) > place);
    if (this.endOfStream(stream) !== undefined) return true;
    return toList(rule.until?.(event) ?? []).some((key) => {
      const end = this.endOf(key, stream);
      if ('endsItself' in rule ? end < place : end <= place) return false;
      return item === undefined || this.#items.get(nameOf(key, stream, item)) < end;
    });
  }
}

const toList = (keys: ContentKeys): readonly ContentKey[] => [keys].flat();

const isStreamKey = (key: ContentKey) => typeof key === 'object' && 'stream' in key;

/** Keys can contain a user's text, so the parts are joined in a way that no text can imitate. */
function nameOf(key: ContentKey, stream: StreamName, item?: string): string {
  return JSON.stringify([typeof key === 'string' && stream, key, item]);
}
