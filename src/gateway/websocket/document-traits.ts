import { BREAK, Kind, TypeInfo, visit, visitWithTypeInfo, type DocumentNode, type GraphQLField, type GraphQLSchema } from 'graphql';

/** The properties of a document that determine which subscribers can share an execution. */
export interface DocumentTraits {
  /** If any field depends on the viewer, only subscriptions of the same viewer can share. */
  readonly viewerDependent: boolean;
  /** Variables that affect a message's content. The root field's arguments only select events, so their variables are excluded. */
  readonly variables: readonly string[];
}

/** A viewer-dependent field has "viewer" in its name or a `@perViewer` directive. A schema test enforces this. */
export function dependsOnViewer(field: GraphQLField<unknown, unknown>): boolean {
  return /viewer/i.test(field.name) || (field.astNode?.directives?.some(({ name }) => name.value === 'perViewer') ?? false);
}

const cache = new WeakMap<DocumentNode, DocumentTraits>();

/** Analyzes the whole document rather than the chosen operation. At worst, that reduces sharing. */
export function getDocumentTraits(schema: GraphQLSchema, document: DocumentNode): DocumentTraits {
  let traits = cache.get(document);
  if (traits === undefined) {
    traits = { viewerDependent: selectsViewerField(schema, document), variables: findContentVariables(document) };
    cache.set(document, traits);
  }
  return traits;
}

function selectsViewerField(schema: GraphQLSchema, document: DocumentNode): boolean {
  let found = false;
  const types = new TypeInfo(schema);
  visit(
    document,
    visitWithTypeInfo(types, {
      Field() {
        const field = types.getFieldDef();
        if (!field || !dependsOnViewer(field)) return undefined;
        found = true;
        return BREAK;
      },
    }),
  );
  return found;
}

function findContentVariables(document: DocumentNode): string[] {
  const operations = document.definitions.filter((definition) => definition.kind === Kind.OPERATION_DEFINITION);
  const rootFields = new Set<unknown>(operations.flatMap(({ selectionSet }) => selectionSet.selections));
  const names = new Set<string>();
  visit(document, {
    VariableDefinition: () => false,
    Argument: (_node, _key, _parent, _path, ancestors) => (rootFields.has(ancestors.at(-1)) ? false : undefined),
    Variable: (node) => void names.add(node.name.value),
  });
  return [...names].toSorted();
}
