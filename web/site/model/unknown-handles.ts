import { signal } from '@preact/signals';
import { execute } from '../../base/api.ts';
import { cachedUser } from './users.ts';
import type { Operation } from '../../base/operation.ts';
import type { User } from './fragments.generated.ts';

// Checks whether the handles in bios, messages and other texts exist. Only posts record whom they mention.

/** The server's limit on aliases in one query. */
const batchSize = 30;

const requested = new Set<string>();
const waiting: string[] = [];
const missing = signal<ReadonlySet<string>>(new Set());

/** Returns false until the server confirms that the handle does not exist. Lookups from one render are batched. */
export function isUnknownHandle(handle: string): boolean {
  if (cachedUser(handle).value) return false;
  if (!requested.has(handle)) {
    requested.add(handle);
    if (waiting.push(handle) === 1) setTimeout(() => void lookUp());
  }
  return missing.value.has(handle);
}

async function lookUp(): Promise<void> {
  while (waiting.length > 0) {
    const handles = waiting.splice(0, batchSize);
    const variables = Object.fromEntries(handles.map((handle, index) => [`h${index}`, handle]));
    try {
      const found = await execute(usersQuery(Object.keys(variables)), variables);
      missing.value = new Set([...missing.peek(), ...handles.filter((_, index) => found[`h${index}`] === null)]);
    } catch {
      for (const handle of handles) requested.delete(handle);
    }
  }
}

/** The only operation that is not generated, because it has one aliased field for each variable. */
function usersQuery(names: readonly string[]) {
  const variables = names.map((name) => `$${name}: String!`).join(' ');
  const fields = names.map((name) => `${name}: user(handle: $${name}) { id }`).join(' ');
  return `query (${variables}) { ${fields} }` as Operation<Record<string, Pick<User, 'id'> | null>, Record<string, string>>;
}
