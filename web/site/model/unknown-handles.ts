import { signal } from '@preact/signals';
import { execute } from '../../base/api.ts';
import { userOf } from './users.ts';
import type { Operation } from '../../base/operation.ts';
import type { User } from './fragments.generated.ts';

// Whether somebody has a handle that a text names. `Post.mentions` would make the query of a thread too complex, and bios have none.

/** As many aliases as a query may have. */
const handlesAtOnce = 30;

const asked = new Set<string>();
const waiting: string[] = [];
const missing = signal<ReadonlySet<string>>(new Set());

/** False until the server has said so. It is asked once, for all the handles that are drawn together. */
export function isUnknownHandle(handle: string): boolean {
  if (userOf(handle).value) return false;
  if (!asked.has(handle)) {
    asked.add(handle);
    if (waiting.push(handle) === 1) setTimeout(() => void lookUp());
  }
  return missing.value.has(handle);
}

async function lookUp(): Promise<void> {
  while (waiting.length > 0) {
    const handles = waiting.splice(0, handlesAtOnce);
    const variables = Object.fromEntries(handles.map((handle, index) => [`h${index}`, handle]));
    try {
      const found = await execute(usersQuery(Object.keys(variables)), variables);
      missing.value = new Set([...missing.peek(), ...handles.filter((_, index) => found[`h${index}`] === null)]);
    } catch {
      for (const handle of handles) asked.delete(handle);
    }
  }
}

/** The only operation that is not generated, because it has one aliased field for each variable. */
function usersQuery(names: readonly string[]) {
  const variables = names.map((name) => `$${name}: String!`).join(' ');
  const fields = names.map((name) => `${name}: user(handle: $${name}) { id }`).join(' ');
  return `query (${variables}) { ${fields} }` as Operation<Record<string, Pick<User, 'id'> | null>, Record<string, string>>;
}
