/** Without a promise where it is known: a page asks for hundreds. */
export type MaybePromise<Value> = Value | Promise<Value>;

export function when<Value, Result>(value: MaybePromise<Value>, use: (value: Value) => MaybePromise<Result>): MaybePromise<Result> {
  return value instanceof Promise ? value.then(use) : use(value);
}
