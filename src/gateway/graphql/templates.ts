import type { SiteContext } from '../context.ts';
import { toJson, type Json } from './json.ts';
import type { Field, Selection, Shape } from './plan.ts';
import { perRequest } from './site-resolver.ts';

// A frozen row never changes, so the JSON of its fields is rendered once and copied into every response. A cache that wants a row's JSON to
// be reused freezes the row, and replaces it with a new object when anything in it changes.
//
// Nothing in this file has access to a request. Only resolvers that need no viewer run here, so a template cannot contain one viewer's data.
// Every other field is a gap, which each request resolves for itself.

export type Row = Readonly<Record<string, unknown>>;

export interface Template {
  /** Has each gap's `usual` JSON in its place, so that most gaps need no cut. */
  readonly json: Json;
  /** Two numbers for each gap: the index of its field, and where it starts in `json`. */
  readonly gaps: readonly number[];
}

/** Upper estimates of the memory overhead, excluding the JSON. */
const bytesPerTemplate = 200;
const bytesPerNumber = 8;

/** All operations share one cache. It is cleared completely when full, because hot templates are quickly rebuilt. */
export class TemplateCache {
  readonly #bytesMax: number;
  /** The key is the public URL, which links contain. Without a configured one, it comes from each request. */
  readonly #bySite = new Map<string, SiteTemplates>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Takes only the parts of a request's context that are the same for all viewers. */
  forSite({ services, clientInfo: { publicUrl } }: SiteContext): SiteTemplates {
    if (this.#bytes > this.#bytesMax) {
      this.#bySite.clear();
      this.#bytes = 0;
    }
    return this.#bySite.getOrInsertComputed(publicUrl, () => {
      this.#bytes += bytesPerTemplate + publicUrl.length;
      return new SiteTemplates({ services, clientInfo: { publicUrl } }, (bytes) => (this.#bytes += bytes) <= this.#bytesMax);
    });
  }
}

export class SiteTemplates {
  readonly #site: SiteContext;
  /** Returns false if the cache is full. */
  readonly #reserve: (bytes: number) => boolean;
  readonly #byLayout = new Map<string, WeakMap<Row, Template>>();
  /** Saves comparing long layouts. */
  readonly #bySelection = new WeakMap<Selection, WeakMap<Row, Template>>();

  constructor(site: SiteContext, reserve: (bytes: number) => boolean) {
    this.#site = site;
    this.#reserve = reserve;
  }

  /** Undefined unless the row is frozen and the selection has a layout. */
  of(selection: Selection, row: Row): Template | undefined {
    if (selection.layout === undefined) return undefined;
    const byRow = this.#bySelection.get(selection) ?? this.#addSelection(selection, selection.layout);
    let template = byRow.get(row);
    if (template !== undefined || !Object.isFrozen(row)) return template;
    template = createTemplate(selection, row, this.#site);
    if (this.#reserve(bytesPerTemplate + template.json.length + bytesPerNumber * template.gaps.length)) byRow.set(row, template);
    return template;
  }

  #addSelection(selection: Selection, layout: string): WeakMap<Row, Template> {
    if (!this.#byLayout.has(layout)) this.#reserve(bytesPerTemplate + layout.length);
    const byRow = this.#byLayout.getOrInsertComputed(layout, () => new WeakMap());
    this.#bySelection.set(selection, byRow);
    return byRow;
  }
}

function createTemplate({ fields }: Selection, row: Row, site: SiteContext): Template {
  const gaps: number[] = [];
  let length = 0;
  const parts = fields.map((field, at) => {
    const shared = renderField(field, row, site);
    const part = shared ?? field.usual;
    if (shared === undefined) gaps.push(at, length);
    length += part.length;
    return part;
  });
  // The copy has no spare capacity.
  return { json: [...parts, '}'].join(''), gaps: gaps.slice() };
}

/** Returns undefined for a gap. That includes a failure, whose error each execution must report. */
function renderField({ start, shape, args, resolveForSite }: Field, row: Row, site: SiteContext): Json | undefined {
  try {
    const json = resolveForSite && renderValue(shape, resolveForSite(row as never, args as never, site), site);
    return json && start + json;
  } catch {
    return undefined;
  }
}

function renderValue(shape: Shape, value: unknown, site: SiteContext): Json | undefined {
  if (value === null || value === undefined) return shape.isNullable ? 'null' : undefined;
  // Each execution gets a promise of its own, and reports its failure.
  if (value instanceof Promise) return void value.catch(() => {});
  if (value === perRequest || value instanceof Error || typeof value === 'function') return undefined;
  switch (shape.kind) {
    case 'leaf':
      return toJson(shape.of.coerceOutputValue(value));
    case 'list': {
      const items = Array.from(value as Iterable<unknown>, (item) => renderValue(shape.of, item, site));
      return items.includes(undefined) ? undefined : `[${items.join(',')}]`;
    }
    case 'object': {
      const { fields } = shape.of;
      if (fields.length === 0 || fields.some((field) => !field.resolveForSite)) return undefined;
      const parts = fields.map((field) => renderField(field, value as Row, site));
      return parts.includes(undefined) ? undefined : `${parts.join('')}}`;
    }
    case 'abstract':
      return undefined;
  }
}
