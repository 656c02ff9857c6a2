import { resolve } from 'node:path';
import { API, SymbolFlags, TypeFlags, type Checker, type Type, type TypeReference } from 'typescript/sync';

/**
 * Lists the fields of each event and command, by name. A field is a path and the values that it can have, such as
 * `details?.poll?.options[]: string`. The paths of an event with a handwritten codec begin with an index in its stored array.
 *
 * Only the types know these fields, so this asks the compiler. Names of types, the order of properties and `readonly` do not matter.
 */
export function readFieldTypes(): Record<'events' | 'commands', Record<string, string[]>> {
  const config = resolve(import.meta.dirname, 'tsconfig.json');
  const api = new API({ cwd: import.meta.dirname });
  try {
    const { program, checker } = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config)!;
    const module = checker.getSymbolAtLocation(program.getSourceFile(resolve(import.meta.dirname, 'wire-types.ts'))!)!;
    const read = (name: string) => {
      const types = checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(checker.getMemberInModuleExports(module, name)!));
      return Object.fromEntries(types.map((type) => [type.name, listFields(checker, checker.getTypeOfSymbol(type))]));
    };
    return { events: read('StoredEvents'), commands: read('SentCommands') };
  } finally {
    api.close();
  }
}

function listFields(checker: Checker, root: Type): string[] {
  const fields = new Map<string, Set<string>>();
  const add = (path: string, value: string) => void fields.set(path, (fields.get(path) ?? new Set()).add(value));

  function visit(type: Type, path: string, parents: readonly number[]): void {
    if (parents.includes(type.id)) return add(path, 'recursive');
    const visitPart = (part: Type, suffix: string) => visit(part, path + suffix, [...parents, type.id]);
    if (type.flags & TypeFlags.Undefined) return;
    if (type.isUnionType()) return type.getTypes().forEach((member) => visitPart(member, ''));
    // A branded id is stored as its primitive.
    const primitive = (type.isIntersectionType() ? type.getTypes() : [type]).find((member) => !member.isObjectType());
    if (primitive) return add(path, primitive.isBooleanLiteralType() ? 'boolean' : checker.typeToString(primitive).replaceAll('"', "'"));
    if (checker.isArrayType(type)) return visitPart(checker.getTypeArguments(type as TypeReference)[0]!, '[]');
    if (checker.isTupleType(type))
      return checker.getTypeArguments(type as TypeReference).forEach((element, index) => visitPart(element, `[${index}]`));
    for (const { valueType } of checker.getIndexInfosOfType(type)) visitPart(valueType, '.*');
    for (const property of checker.getPropertiesOfType(type))
      visitPart(checker.getTypeOfSymbol(property), `.${property.name}${property.flags & SymbolFlags.Optional ? '?' : ''}`);
  }

  visit(root, '', []);
  return [...fields].map(([path, values]) => `${path.replace(/^\./, '')}: ${[...values].toSorted().join(' | ')}`).toSorted();
}
