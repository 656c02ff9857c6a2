/** Everything that verify counts. In a sound system each is 0. The report has them in this order. */
export const faultKinds = {
  undecodable: ['log', 'commits missing, or that cannot be decoded'],
  brokenChains: ['log', 'broken chains and gaps in versions'],
  outOfOrder: ['log', 'streams out of order'],
  wrongEnds: ['log', 'streams that do not end where the index says'],
  doubledCommands: ['log', 'commands with two effects'],
  impossibleEvents: ['log', 'events that no decision allows'],
  noCheckpoint: ['read models', 'read models without a checkpoint'],
  beyondLog: ['read models', 'checkpoints beyond the log'],
  users: ['read models', 'users missing, wrong or too many'],
  counts: ['read models', 'users and posts with wrong counts'],
  follows: ['read models', 'follows missing, wrong or too many'],
  posts: ['read models', 'posts missing, wrong or too many'],
  reports: ['read models', 'reports missing, wrong or too many'],
  marks: ['read models', 'likes, reposts, bookmarks, hashtags, blocks or mutes missing, wrong or too many'],
  lists: ['read models', 'lists of people, such as who likes a post, with too few or too many'],
  search: ['read models', 'words that find too much or too little'],
  statistics: ['read models', 'statistics wrong'],
  rows: ['read models', 'rows of other tables missing, wrong or too many'],
  entriesMissing: ['home timelines', 'entries missing'],
  entriesDoubled: ['home timelines', 'entries doubled'],
  entriesForeign: ['home timelines', 'entries gone, or from a user not followed'],
  entriesUnordered: ['home timelines', 'entries out of order'],
  entriesInMemory: ['home timelines', 'first pages that gateways would give otherwise from memory'],
  notifications: ['notifications', 'notifications missing, wrong or too many'],
  mediaMissing: ['pictures', 'files missing'],
  mediaDamaged: ['pictures', 'files damaged'],
  mediaUnknown: ['pictures', 'files known to nobody'],
  acknowledgedMissing: ['acknowledged commands', 'missing'],
  acknowledgedTwice: ['acknowledged commands', 'with two effects'],
  acknowledgedElsewhere: ['acknowledged commands', 'acknowledged at another position'],
  rejectedDone: ['acknowledged commands', 'rejected, and yet carried out'],
  pushesLost: ['pushes', 'lost'],
  pushesDoubled: ['pushes', 'doubled'],
  pushesForeign: ['pushes', 'of what its subscriber should never have seen'],
  pushesUnordered: ['pushes', 'out of order'],
} as const satisfies Record<string, readonly [section: string, says: string]>;
export type FaultKind = keyof typeof faultKinds;
export type Section = (typeof faultKinds)[FaultKind][0];

export interface Fault {
  readonly kind: FaultKind;
  readonly section: Section;
  readonly says: string;
  readonly count: number;
  /** The first few, each with its position. Files of pictures are all named: somebody has to bring back or delete each. */
  readonly examples: readonly string[];
}

export interface Findings {
  /** The report then has the faults of this section, also those with count 0. `facts`: what was checked, in words and numbers. */
  looked(section: Section, facts: Readonly<Record<string, number>>): void;
  /** `example`: where it is and what is wrong, without any text of users. `order`: which are the first, if they are found in another order. */
  found(kind: FaultKind, example: string, order?: number): void;
  /** The read models cannot be compared yet. */
  postponed(): void;
  report(): Report;
}

export interface Report {
  readonly sound: boolean;
  /** Rows of deleted accounts are left, and nobody removes them now. So the read models were not compared. */
  readonly postponed?: true;
  /** What was checked, by section. */
  readonly looked: Readonly<Partial<Record<Section, Readonly<Record<string, number>>>>>;
  /** Every kind that was checked, also those with count 0. */
  readonly faults: readonly Fault[];
}

export function createFindings(examplesMax: number): Findings {
  const looked: Partial<Record<Section, Readonly<Record<string, number>>>> = {};
  const found = new Map<FaultKind, { count: number; examples: { example: string; order: number }[] }>();
  let isPostponed = false;
  return {
    postponed() {
      isPostponed = true;
    },
    looked(section, facts) {
      looked[section] = { ...looked[section], ...facts };
    },
    found(kind, example, order = Infinity) {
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
      return { sound: found.size === 0, ...(isPostponed && { postponed: true }), looked, faults };
    },
  };
}
