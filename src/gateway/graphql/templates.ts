import { toJson, type Json } from './json.ts';
import type { Field, Selection } from './plan.ts';

/**
 * The JSON of a post or another `Node`, as it was first serialized. Every field is still resolved for every request, and its JSON is reused
 * only if the value is identical. A template therefore cannot be stale, or leak between viewers.
 */
export interface Template {
  /** For each field, the value that its JSON stands for. Use `matches` to compare them. */
  readonly values: readonly unknown[];
  readonly json: Json;
  /** Where each field starts in `json`, followed by where the last one ends. */
  readonly offsets: readonly number[];
}

const emptyList = Symbol('empty list');
/** Takes the place of an object, a list or a promise, which are serialized for each request. */
const gap = Symbol('gap');

const isEmptyList = (value: unknown) => Array.isArray(value) && value.length === 0;

export const matches = (stored: unknown, value: unknown): boolean => stored === value || (stored === emptyList && isEmptyList(value));

/** Upper estimates of the memory overhead, excluding strings. */
const bytesPerTemplate = 300;
const bytesPerField = 24;

/** All operations share one cache. It is cleared completely when full, because hot templates are quickly rebuilt. */
export class TemplateCache {
  readonly #bytesMax: number;
  readonly #byLayout = new Map<string, Map<unknown, Template>>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** If the object has no template yet, this creates one from the resolved `values`. */
  of({ layout, fields }: Selection, id: unknown, values: readonly unknown[]): Template | undefined {
    if (layout === undefined || id === undefined) return undefined;
    return this.#byLayout.get(layout)?.get(id) ?? this.#add(layout, id, createTemplate(fields, values));
  }

  delete({ layout }: Selection, id: unknown): void {
    this.#byLayout.get(layout!)?.delete(id);
  }

  #add(layout: string, id: unknown, template: Template): Template {
    if (this.#bytes > this.#bytesMax) {
      this.#byLayout.clear();
      this.#bytes = 0;
    }
    if (!this.#byLayout.has(layout)) {
      this.#byLayout.set(layout, new Map());
      this.#bytes += bytesPerTemplate + layout.length;
    }
    this.#byLayout.get(layout)!.set(id, template);
    this.#bytes += bytesPerTemplate + template.json.length;
    for (const value of template.values) this.#bytes += bytesPerField + (typeof value === 'string' ? 2 * value.length : 0);
    return template;
  }
}

function createTemplate(fields: readonly Field[], resolved: readonly unknown[]): Template {
  const parts = [...fields.map((field, at) => serializePlain(field, resolved[at])), '}'];
  let length = 0;
  return {
    values: resolved.map((value, at) => (parts[at] === '' ? gap : isEmptyList(value) ? emptyList : value)),
    json: parts.join(''),
    offsets: parts.map((part) => (length += part.length) - part.length),
  };
}

/** Returns an empty string for a gap. That includes an invalid value, whose error the execution must report. */
function serializePlain({ start, ifNull, shape }: Field, value: unknown): Json {
  if (value === null || value === undefined) return ifNull ?? '';
  if (shape.kind === 'list' && isEmptyList(value)) return `${start}[]`;
  if (shape.kind !== 'leaf' || typeof value === 'object') return '';
  try {
    return start + toJson(shape.of.coerceOutputValue(value));
  } catch {
    return '';
  }
}
