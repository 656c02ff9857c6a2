import type { Feature } from '../../model/feature.ts';
import type { MachineRoom } from './machine-room.ts';

export const dashboardFeature: Feature = {
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly machineRoom: MachineRoom;
  }
}
