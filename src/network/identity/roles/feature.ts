import type { Feature } from '../../model/feature.ts';
import { roleEvents } from './events.ts';
import type { AppointmentWatcher } from './appointments.ts';
import { moderators } from './table.ts';

/** The moderator and operator roles. */
export const rolesFeature: Feature<'roles'> = {
  events: roleEvents,
  tables: [moderators],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    roles: { events: typeof roleEvents };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly appointments: Pick<AppointmentWatcher, 'load'>;
  }
}
