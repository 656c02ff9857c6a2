/**
 * - `PROBLEM`: the site is not well.
 * - `DEGRADED`: an external system or the backup is failing, which a restart would not fix.
 * - `WARNING`: something needs an operator's attention.
 * - `NOTE`: advice about a site that works.
 */
export type FindingLevel = 'PROBLEM' | 'DEGRADED' | 'WARNING' | 'NOTE';

/** Something that `starling status`, the dashboard and the metrics all report. */
export interface Finding {
  readonly level: FindingLevel;
  /** The check that found it. It is a label of the metric, so it never contains data. */
  readonly topic: string;
  /** An English sentence, usually with the remedy. */
  readonly text: string;
}
