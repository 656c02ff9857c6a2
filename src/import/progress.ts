/** How far a phase of an import has come. `total` is 0 while it is unknown. */
export interface Progress {
  readonly phase: string;
  readonly done: number;
  readonly total: number;
  readonly unit: 'rows' | 'commands' | 'pictures';
}
