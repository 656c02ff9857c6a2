import type { Feature } from '../../model/feature.ts';
import { roleEvents } from './events.ts';
import { appointments } from './appointments.ts';
import { moderators } from './table.ts';

/** The moderator and operator roles. */
export const rolesFeature: Feature<'roles'> = {
  events: roleEvents,
  tables: [moderators],
  settings: [appointments],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    roles: { events: typeof roleEvents };
  }
}
