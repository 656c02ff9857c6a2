// Prints operations and fragments, so that applications need not ship the `graphql` package.

/** A node of a GraphQL syntax tree. */
interface Node {
  readonly kind: string;
  readonly [property: string]: unknown;
}

const cache = new WeakMap<object, string>();

/** Returns the text of a string, a `TypedDocumentString` or a `DocumentNode`. */
export function printDocument(document: unknown): string {
  // oxlint-disable-next-line unicorn/no-instanceof-builtins -- A `TypedDocumentString` extends `String`, so its type is "object".
  if (typeof document === 'string' || document instanceof String) return document.toString();
  const node = document as Node | undefined;
  if (node?.kind !== 'Document')
    throw new TypeError('The operation must be a string or a GraphQL document. If you use a code generator, run it again.');
  if (!cache.has(node)) cache.set(node, print(node));
  return cache.get(node)!;
}

function print(node: Node): string {
  /** Prints a child or a list of children. If there is none, `before` and `after` are omitted too. */
  const part = (property: string, before = '', after = ''): string => {
    const children = [node[property] ?? []].flat() as Node[];
    return children.length === 0 ? '' : before + children.map(print).join(' ') + after;
  };
  const name = part('name');
  const rest = part('arguments', '(', ')') + part('typeCondition', ' on ') + part('directives') + part('selectionSet');
  switch (node.kind) {
    // A fragment appears twice if two interpolated fragments both include it.
    case 'Document':
      return [...new Set((node['definitions'] as Node[]).map(print))].join('\n');
    case 'OperationDefinition':
      return `${String(node['operation'])} ${name}${part('variableDefinitions', '(', ')')}${rest}`;
    case 'FragmentDefinition':
      return `fragment ${name}${rest}`;
    case 'VariableDefinition':
      return part('variable') + part('type', ':') + part('defaultValue', '=') + rest;
    case 'SelectionSet':
      return part('selections', '{', '}');
    case 'Field':
      return part('alias', '', ':') + name + rest;
    case 'FragmentSpread':
    case 'InlineFragment':
      return `...${name}${rest}`;
    case 'Directive':
      return `@${name}${rest}`;
    case 'Argument':
    case 'ObjectField':
      return name + part('value', ':');
    case 'Variable':
      return `$${name}`;
    case 'NamedType':
      return name;
    case 'ListType':
      return part('type', '[', ']');
    case 'NonNullType':
      return part('type', '', '!');
    case 'ListValue':
      return `[${part('values')}]`;
    case 'ObjectValue':
      return `{${part('fields')}}`;
    case 'StringValue':
      return JSON.stringify(node['value']);
    case 'NullValue':
      return 'null';
    case 'Name':
    case 'IntValue':
    case 'FloatValue':
    case 'BooleanValue':
    case 'EnumValue':
      return String(node['value']);
    default:
      throw new TypeError(`A document can contain only operations and fragments, but this one has a node of kind ${node.kind}.`);
  }
}
