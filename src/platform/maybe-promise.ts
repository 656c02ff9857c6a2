/** Avoids allocating a promise for a value that is already available. Rendering one page looks up hundreds of values. */
export type MaybePromise<Value> = Value | Promise<Value>;

export function when<Value, Result>(value: MaybePromise<Value>, use: (value: Value) => MaybePromise<Result>): MaybePromise<Result> {
  return value instanceof Promise ? value.then(use) : use(value);
}

type Resolved<Values> = { -readonly [Index in keyof Values]: Awaited<Values[Index]> };

/** Like `Promise.all`, but returns synchronously if none of the values is a promise. */
export function all<Values extends readonly unknown[] | []>(values: Values): MaybePromise<Resolved<Values>> {
  return values.some((value) => value instanceof Promise) ? Promise.all(values) : (values as Resolved<Values>);
}
