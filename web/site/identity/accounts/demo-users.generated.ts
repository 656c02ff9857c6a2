// Generated from demo-users.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, type User, userFragment } from '../../model/fragments.generated.ts';

export type DemoUsersQuery = {
  readonly june: User | null;
  readonly yuki: User | null;
  readonly raul: User | null;
  readonly noor: User | null;
  readonly amelie: User | null;
  readonly oskar: User | null;
};
export const demoUsersQuery = (
  "{june:user(handle:\"june_moves\"){...User}yuki:user(handle:\"yuki_noodles\"){...User}raul:user(handle:\"raul_fixes\"){...User}noor:user(handle:\"noor_writes\"){...User}amelie:user(handle:\"dr_amelie\"){...User}oskar:user(handle:\"oskar_paints\"){...User}}" + userFragment + authorFragment
) as Operation<DemoUsersQuery, Record<string, never>>;
