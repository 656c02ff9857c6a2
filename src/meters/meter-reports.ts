import type { Clock } from '../platform/clock.ts';
import { isRecord } from '../platform/json.ts';
import { metersSubject } from '../transport/subjects.ts';
import type { Message, Stop, Transport } from '../transport/transport.ts';

/** How often a node reports its counts while they change: the shortest sample that a client may ask for. */
const meterReportIntervalMs = 100;

/** What nodes count for the live throughput. Events need no report, since every gateway follows the log. */
export const meterKinds = ['commandsAnswered', 'eventsProjected', 'entriesPushed'] as const;
export type MeterKind = (typeof meterKinds)[number];
export type MeterCounts = { readonly [kind in MeterKind]: number };

/** What one node counted since its last report. */
export interface MeterReport extends MeterCounts {
  readonly nodeId: string;
  /** Milliseconds since the epoch, by the node's own clock. */
  readonly at: number;
}

export interface Meters {
  /** Cheap: adds to a number that the next report carries. */
  count(kind: MeterKind, amount: number): void;
  /** Sends what is left. */
  stop: Stop;
}

const type = 'MeterReport';
const format = 1;

/** Publishes the counts of this node to the others, while they change. */
export function startMeters(options: { transport: Transport; space: string; nodeId: string; clock: Clock }): Meters {
  const { transport, space, nodeId, clock } = options;
  const stopping = new AbortController();
  let counts = none();
  let wake = () => {};

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      if (isNone(counts)) await new Promise<void>((resolve) => (wake = resolve));
      await clock.sleep(meterReportIntervalMs, stopping.signal);
      report();
    }
  }

  function report(): void {
    if (isNone(counts)) return;
    const body: MeterReport = { nodeId, at: clock.now(), ...counts };
    counts = none();
    transport.publish(metersSubject(space), { type, format, body });
  }

  const running = run();
  return {
    count(kind, amount) {
      counts[kind] += amount;
      if (amount > 0) wake();
    },
    async stop() {
      stopping.abort();
      wake();
      await running;
    },
  };
}

/** Receives the reports of all nodes, this one included. Anything else on the subject is ignored. */
export function subscribeMeters(options: { transport: Transport; space: string }, onReport: (report: MeterReport) => void): Promise<Stop> {
  return options.transport.subscribe(metersSubject(options.space), (message) => {
    const report = parseReport(message);
    if (report !== undefined) onReport(report);
  });
}

function parseReport(message: Message): MeterReport | undefined {
  const { body } = message;
  if (message.type !== type || message.format !== format || !isRecord(body)) return undefined;
  const isReport = typeof body['nodeId'] === 'string' && isCount(body['at']) && meterKinds.every((kind) => isCount(body[kind]));
  return isReport ? (body as unknown as MeterReport) : undefined;
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;
const none = (): Record<MeterKind, number> => ({ commandsAnswered: 0, eventsProjected: 0, entriesPushed: 0 });
const isNone = (counts: MeterCounts) => meterKinds.every((kind) => counts[kind] === 0);
