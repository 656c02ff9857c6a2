// Generated from demo-users.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import type { Person } from '../../model/fragments.generated.ts';
import { personFragment } from '../../model/fragments.generated.ts';

export type DemoUsersQuery = {
  readonly june: Person | null;
  readonly yuki: Person | null;
  readonly raul: Person | null;
  readonly noor: Person | null;
  readonly amelie: Person | null;
  readonly oskar: Person | null;
};
export const demoUsersQuery = (
  "{june:user(handle:\"june_moves\"){...Person}yuki:user(handle:\"yuki_noodles\"){...Person}raul:user(handle:\"raul_fixes\"){...Person}noor:user(handle:\"noor_writes\"){...Person}amelie:user(handle:\"dr_amelie\"){...Person}oskar:user(handle:\"oskar_paints\"){...Person}}" + personFragment
) as Operation<DemoUsersQuery, Record<string, never>>;
