import { authorizeOperator, type Caller } from '../../../identity/roles/caller.ts';
import { findBudgets, type ServerBudget } from './queries.ts';

export async function listServerBudgets(caller: Caller): Promise<readonly ServerBudget[]> {
  authorizeOperator(caller);
  return findBudgets(caller.services.database);
}
