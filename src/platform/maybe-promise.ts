/** Avoids allocating a promise for a value that is already available. Rendering one page looks up hundreds of values. */
export type MaybePromise<Value> = Value | Promise<Value>;

export function when<Value, Result>(value: MaybePromise<Value>, use: (value: Value) => MaybePromise<Result>): MaybePromise<Result> {
  return value instanceof Promise ? value.then(use) : use(value);
}
