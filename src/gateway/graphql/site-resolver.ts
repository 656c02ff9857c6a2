import type { SiteContext } from '../context.ts';

// A resolver without a `context` parameter cannot know the viewer, so its result is reused for all viewers. These functions declare when the
// same holds for one that has the parameter. They cannot cause a leak, because a result that is reused never gets the viewer's context.

/** Resolves a field without knowing the viewer, or returns `perRequest`. */
export type SiteResolver = (row: never, args: never, site: SiteContext) => unknown;

export const perRequest = Symbol('per request');

const declared = new WeakMap<object, SiteResolver>();

/** Declares that the result depends only on the row, the arguments and the site's fixed properties, such as its URL. */
export function siteResolver<Row, Args, Context extends SiteContext, Result>(
  resolve: (row: Row, args: Args, context: Context) => Result,
): (row: Row, args: Args, context: Context) => Result {
  declared.set(resolve, (row, args, site) => resolve(row, args, site as Context));
  return resolve;
}

/** For a field that needs the request only for some rows, such as those with a poll. `otherwise` resolves it for all others. */
export function resolveIf<Row, Args, Context extends SiteContext, Result>(
  needsRequest: (row: Row) => unknown,
  resolve: (row: Row, args: Args, context: Context) => Result,
  otherwise: (row: Row, site: NoInfer<Pick<Context, 'services'>>) => NoInfer<Result>,
): (row: Row, args: Args, context: Context) => Result {
  const either = (row: Row, args: Args, context: Context) => (needsRequest(row) ? resolve(row, args, context) : otherwise(row, context));
  declared.set(either, (row, _, site) => (needsRequest(row) ? perRequest : otherwise(row, site)));
  return either;
}

/** Undefined if the resolver always needs the request. One with a rest parameter has a length of 0. */
export function siteResolverOf(resolve: (...args: never[]) => unknown): SiteResolver | undefined {
  return declared.get(resolve) ?? (resolve.length === 1 || resolve.length === 2 ? (row, args) => resolve(row, args) : undefined);
}
