declare const types: unique symbol;

/** The text of a GraphQL operation, with the types of its result and variables. `npm run generate` creates these from `*.graphql` files. */
export type Operation<Result, Variables> = string & { readonly [types]: (variables: Variables) => Result };

export type NoVariables = Record<string, never>;

/** A `variables` property, which can be omitted if none of the variables is required. */
export type WithVariables<Variables, Value = Variables> = NoVariables extends Variables
  ? { readonly variables?: Value }
  : { readonly variables: Value };

/** Narrows a member of a union, for fields whose arguments determine which member they return. */
export function expectType<Node extends { readonly __typename: string }, Name extends Node['__typename']>(
  node: Node,
  name: Name,
): Extract<Node, { readonly __typename: Name }> {
  if (node.__typename !== name) throw new TypeError(`Expected ${name}, but received ${node.__typename}.`);
  return node as Extract<Node, { readonly __typename: Name }>;
}
