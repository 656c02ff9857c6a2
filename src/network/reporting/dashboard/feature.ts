import type { Feature } from '../../model/feature.ts';
import type { MachineRoom } from './machine-room.ts';

export const dashboardFeature: Feature = {};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly machineRoom: MachineRoom;
  }
}
