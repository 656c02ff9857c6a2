import type { Clock } from '../platform/clock.ts';
import { isRecord } from '../platform/json.ts';
import { metersSubject } from '../transport/subjects.ts';
import type { Message, Stop, Transport } from '../transport/transport.ts';

/** How often a node reports nonzero counts. This is the shortest sampling interval that a client can request. */
const meterReportIntervalMs = 100;

/** The counters behind the live throughput. Appended events need no report, because every gateway subscribes to the log. */
export const meterKinds = ['commandsAnswered', 'eventsProjected', 'entriesPushed'] as const;
export type MeterKind = (typeof meterKinds)[number];
export type MeterCounts = { readonly [kind in MeterKind]: number };

/** One node's counts since its previous report. */
export interface MeterReport extends MeterCounts {
  readonly nodeId: string;
  /** Milliseconds since the epoch, by the node's own clock. */
  readonly at: number;
}

export interface Meters {
  /** Adds to a counter for the next report. Cheap enough for hot paths. */
  count(kind: MeterKind, amount: number): void;
  /** Sends a final report and stops. */
  stop: Stop;
}

const type = 'MeterReport';
const format = 1;

/** Publishes this node's counts whenever they are nonzero. */
export function startMeters(options: { transport: Transport; space: string; nodeId: string; clock: Clock }): Meters {
  const { transport, space, nodeId, clock } = options;
  const stopping = new AbortController();
  let counts = zeroCounts();
  let wake = () => {};

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      if (isZero(counts)) await new Promise<void>((resolve) => (wake = resolve));
      await clock.sleep(meterReportIntervalMs, stopping.signal);
      report();
    }
  }

  function report(): void {
    if (isZero(counts)) return;
    const body: MeterReport = { nodeId, at: clock.now(), ...counts };
    counts = zeroCounts();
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
const zeroCounts = (): Record<MeterKind, number> => ({ commandsAnswered: 0, eventsProjected: 0, entriesPushed: 0 });
const isZero = (counts: MeterCounts) => meterKinds.every((kind) => counts[kind] === 0);
