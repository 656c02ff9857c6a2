import type { Damage } from '../../platform/damage.ts';

/** Every kind of fault that verify counts, in report order. In a sound system, all counts are 0. */
export const faultKinds = {
  undecodable: ['log', 'commits missing or undecodable'],
  brokenChains: ['log', 'broken chains and gaps in versions'],
  outOfOrder: ['log', 'streams out of order'],
  wrongEnds: ['log', 'streams that do not end where the index says'],
  doubledCommands: ['log', 'commands applied twice'],
  impossibleEvents: ['log', 'events that violate the rules'],
  unreadable: ['read models', 'tables that cannot be read'],
  noCheckpoint: ['read models', 'read models without a checkpoint'],
  beyondLog: ['read models', 'checkpoints beyond the log'],
  users: ['read models', 'users missing, wrong or unexpected'],
  counts: ['read models', 'users and posts with wrong counts'],
  follows: ['read models', 'follows missing, wrong or unexpected'],
  posts: ['read models', 'posts missing, wrong or unexpected'],
  reports: ['read models', 'reports missing, wrong or unexpected'],
  marks: ['read models', 'likes, reposts, bookmarks, hashtags, blocks or mutes missing, wrong or unexpected'],
  lists: ['read models', 'user lists (such as followers or likes) with wrong entries'],
  search: ['read models', 'search terms with wrong result counts'],
  statistics: ['read models', 'statistics wrong'],
  rows: ['read models', 'rows of other tables missing, wrong or unexpected'],
  entriesMissing: ['home timelines', 'entries missing'],
  entriesDoubled: ['home timelines', 'entries duplicated'],
  entriesForeign: ['home timelines', 'entries that were deleted or are from a user not followed'],
  entriesUnordered: ['home timelines', 'entries out of order'],
  entriesInMemory: ['home timelines', 'first pages that differ between memory and PostgreSQL'],
  notifications: ['notifications', 'notifications missing, wrong or unexpected'],
  mediaMissing: ['pictures', 'files missing'],
  mediaDamaged: ['pictures', 'files damaged'],
  mediaUnknown: ['pictures', 'orphaned files'],
  acknowledgedMissing: ['acknowledged commands', 'missing'],
  acknowledgedTwice: ['acknowledged commands', 'applied twice'],
  acknowledgedElsewhere: ['acknowledged commands', 'acknowledged at another position'],
  rejectedDone: ['acknowledged commands', 'rejected but applied'],
  pushesLost: ['pushes', 'lost'],
  pushesDoubled: ['pushes', 'duplicated'],
  pushesForeign: ['pushes', 'delivered to a subscriber who should not see them'],
  pushesUnordered: ['pushes', 'out of order'],
} as const satisfies Record<string, readonly [section: string, says: string]>;
export type FaultKind = keyof typeof faultKinds;
export type Section = (typeof faultKinds)[FaultKind][0];

export interface Fault {
  readonly kind: FaultKind;
  readonly section: Section;
  readonly says: string;
  readonly count: number;
  /** The first few, each with its position. Image files are all listed, because the operator has to restore or delete each one. */
  readonly examples: readonly string[];
}

export interface Findings {
  /** Marks a section as checked, so that the report lists its faults even if their count is 0. `facts` counts what was checked. */
  markChecked(section: Section, facts: Readonly<Record<string, number>>): void;
  /** Like `markChecked`, for a count to which several checks contribute. */
  addChecked(section: Section, fact: string, count: number): void;
  /** Records a fault. `example` must not contain user content. `order` sorts examples that are found out of order. */
  addFault(kind: FaultKind, example: string, order?: number): void;
  addUnreadableTable(damage: Damage): void;
  /** Records that the read models cannot be compared yet. */
  markPostponed(): void;
  markUnchecked(schema: string): void;
  report(): Report;
}

export interface Report {
  readonly sound: boolean;
  /** The read models were not compared, because rows of deleted accounts remain and no node is cleaning them up. */
  readonly postponed?: true;
  /** The extension schemas that were not compared, because their module was not given or their cleanup is unfinished. */
  readonly uncheckedSchemas?: readonly string[];
  /** The comparison of a read model ends at the first table that PostgreSQL cannot read. */
  readonly unreadableTables?: readonly Damage[];
  /** What was checked, by section. */
  readonly looked: Readonly<Partial<Record<Section, Readonly<Record<string, number>>>>>;
  /** Every kind that was checked, including those with a count of 0. */
  readonly faults: readonly Fault[];
}

export function createFindings(examplesMax: number): Findings {
  const looked: Partial<Record<Section, Readonly<Record<string, number>>>> = {};
  const found = new Map<FaultKind, { count: number; examples: { example: string; order: number }[] }>();
  let isPostponed = false;
  const uncheckedSchemas: string[] = [];
  const unreadableTables: Damage[] = [];
  return {
    addUnreadableTable(damage) {
      unreadableTables.push(damage);
      this.markChecked('read models', {});
      this.addFault('unreadable', damage.reason);
    },
    markUnchecked: (schema) => void uncheckedSchemas.push(schema),
    markPostponed() {
      isPostponed = true;
    },
    markChecked(section, facts) {
      looked[section] = { ...looked[section], ...facts };
    },
    addChecked(section, fact, count) {
      looked[section] = { ...looked[section], [fact]: (looked[section]?.[fact] ?? 0) + count };
    },
    addFault(kind, example, order = Infinity) {
      const fault = found.get(kind) ?? { count: 0, examples: [] };
      found.set(kind, fault);
      fault.count += 1;
      fault.examples.splice(fault.examples.findLastIndex((each) => each.order <= order) + 1, 0, { example, order });
      if (fault.examples.length > examplesMax && faultKinds[kind][0] !== 'pictures') fault.examples.pop();
    },
    report() {
      const all = Object.entries(faultKinds) as [FaultKind, (typeof faultKinds)[FaultKind]][];
      const faults = all
        .filter(([kind, [section]]) => looked[section] !== undefined || found.has(kind))
        .map(([kind, [section, says]]) => {
          const { count = 0, examples = [] } = found.get(kind) ?? {};
          return { kind, section, says, count, examples: examples.map(({ example }) => example) };
        });
      return {
        sound: found.size === 0,
        ...(isPostponed && { postponed: true }),
        ...(uncheckedSchemas.length > 0 && { uncheckedSchemas }),
        ...(unreadableTables.length > 0 && { unreadableTables }),
        looked,
        faults,
      };
    },
  };
}

/** The report of a check that damage has stopped, for example because the log cannot be opened. */
export function reportOfDamage(damage: Damage): Report {
  const findings = createFindings(1);
  if (damage.part === 'log' || damage.part === 'index')
    findings.addFault(damage.part === 'log' ? 'undecodable' : 'wrongEnds', damage.reason);
  else findings.addUnreadableTable(damage);
  return findings.report();
}
