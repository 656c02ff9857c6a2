import type { NetworkServices } from './context.ts';

/** What use cases need from federation, which is built on top of them. */
export interface Fediverse {
  /** False while federation is paused. */
  isActive(): boolean;
}

declare module './context.ts' {
  interface NetworkServices {
    /** Undefined without `--federation`. */
    readonly fediverse?: Fediverse;
  }
}

export const isSiteFederating = ({ fediverse }: NetworkServices): boolean => fediverse?.isActive() ?? false;
