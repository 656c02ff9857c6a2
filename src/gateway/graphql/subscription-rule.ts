import { GraphQLError, Kind, OperationTypeNode, type SelectionNode, type ValidationContext, type ValidationRule } from 'graphql';

/**
 * Forbids `@skip` and `@include` on a subscription's root field, because graphql-js throws if no field remains. The September 2025 GraphQL
 * specification has the same rule (section 5.2.4.1).
 */
export const noSkippedSubscriptionField: ValidationRule = (context) => ({
  OperationDefinition({ operation, selectionSet }) {
    if (operation === OperationTypeNode.SUBSCRIPTION) check(context, selectionSet.selections, new Set());
  },
});

function check(context: ValidationContext, selections: readonly SelectionNode[], seen: Set<string>): void {
  for (const selection of selections) {
    if (selection.directives?.some(({ name }) => name.value === 'skip' || name.value === 'include'))
      context.reportError(new GraphQLError('The root field of a subscription cannot use @skip or @include.', { nodes: selection }));
    if (selection.kind === Kind.INLINE_FRAGMENT) check(context, selection.selectionSet.selections, seen);
    if (selection.kind !== Kind.FRAGMENT_SPREAD || seen.has(selection.name.value)) continue;
    seen.add(selection.name.value);
    check(context, context.getFragment(selection.name.value)?.selectionSet.selections ?? [], seen);
  }
}
