// A short notation for JSON Schema. An object literal lists fields, which are required unless they are wrapped in `optional`. Other fields
// are allowed. An array literal holds the type of its items.

class Schema {
  readonly json: object;
  readonly isRequired: boolean;

  constructor(json: object, isRequired = true) {
    this.json = json;
    this.isRequired = isRequired;
  }
}

export type Type = Schema | readonly [Type] | { readonly [field: string]: Type };

export function toJsonSchema(type: Type): object {
  if (type instanceof Schema) return type.json;
  if (Array.isArray(type)) return { type: 'array', items: toJsonSchema(type[0]) };
  const fields = Object.entries(type);
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map(([name, field]) => [name, toJsonSchema(field)])),
    required: fields.filter(([, field]) => !(field instanceof Schema) || field.isRequired).map(([name]) => name),
  };
}

const formatted = (format: string): Type => new Schema({ type: 'string', format });

export const string: Type = new Schema({ type: 'string' });
export const integer: Type = new Schema({ type: 'integer' });
export const number: Type = new Schema({ type: 'number' });
export const boolean: Type = new Schema({ type: 'boolean' });
export const url = formatted('uri');
export const email = formatted('email');
export const date = formatted('date');
export const time = formatted('date-time');
export const language = formatted('iso-639-1');

export const oneOf = (...values: string[]): Type => new Schema({ enum: values });
export const either = (...types: Type[]): Type => new Schema({ anyOf: types.map(toJsonSchema) });

/** A field that may be null or missing. */
export const optional = (type: Type): Type => new Schema({ anyOf: [{ type: 'null' }, toJsonSchema(type)] }, false);

/** A field that may be missing, but not null. */
export const omissible = (type: Type): Type => new Schema(toJsonSchema(type), false);

/** Refers to one of the `shared` entities, which are compiled only once and may contain themselves. */
export const entity = (name: 'Account' | 'Status'): Type => new Schema({ $ref: name });
