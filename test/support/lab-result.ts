import { Distribution } from '../../src/operations/load/distribution.ts';
import type { Figures } from '../../src/operations/load/measurements.ts';
import { mergeFigures } from '../../lab/merge-results.ts';
import type { LabResult } from '../../lab/run.ts';

interface Run {
  /** Latencies by second and operation. */
  readonly latencies?: readonly Readonly<Record<string, readonly number[]>>[];
  /** The cores used by other programs (`others`) and by the run (`own`), on a two-core machine. */
  readonly others?: number;
  readonly own?: number;
  readonly pushesMissing?: number;
  readonly isSound?: boolean;
  readonly about?: Partial<LabResult['about']>;
  readonly stages?: LabResult['stages'];
  readonly faults?: LabResult['faults'];
  readonly stoppedEarly?: boolean;
}

const emptyDistribution = new Distribution().toJSON();

/** Builds the result of a lab run, as a fixture for the code that reads results. */
export function labResult(run: Run = {}): LabResult {
  const { latencies = [{ home: [10] }], others = 0, own = 0.5, pushesMissing = 0, isSound = true, stoppedEarly = false } = run;
  const perSecond = latencies.map((operations, index) => ({ at: index + 1, figures: figuresOf(operations) }));
  const whole = mergeFigures(perSecond.map(({ figures }) => figures));
  const about: LabResult['about'] = {
    ...{
      scenario: 'mix',
      network: 'mininet',
      topology: 'tree',
      clients: 20,
      hosts: 20,
      rate: 20,
      seconds: latencies.length,
      ramp: 0,
      warmUp: undefined,
      inFlight: undefined,
      seed: 1,
    },
    ...{ gateways: 2, actors: 2, nats: 1, delay: undefined, jitter: undefined, loss: undefined, clientMbit: undefined, cpu: undefined },
    ...{ gatewayCpu: undefined, actorCpu: undefined, repeat: 1 },
    ...{
      out: 'lab-results',
      says: 'what people do',
      commit: '1234567',
      machine: '2 cores (Some CPU), 8 GB',
      at: '2024-05-01T12:00:00.000Z',
    },
    ...run.about,
  };
  return {
    about,
    network: { hosts: [], links: [], emulation: 'none', measured: [] },
    load: {
      ...{ startedAt: about.at, seconds: latencies.length, beginning: figuresOf({}), whole, perSecond, writing: ['post'] },
      ...{ clientLateP99: 5, leftOut: 0, pushesMissing },
    },
    faults: run.faults ?? [],
    stages: run.stages ?? {},
    lines: [],
    toLast: emptyDistribution,
    cpu: latencies.map(() => ({ gateways: own, 'other programs': others })),
    stoppedEarly,
    verified: stoppedEarly ? undefined : { sound: isSound, looked: {}, faults: [] },
  };
}

function figuresOf(operations: Readonly<Record<string, readonly number[]>>): Figures {
  const latencies = Object.entries(operations).map(([name, times]) => {
    const all = new Distribution();
    for (const ms of times) all.record(ms);
    return [name, all.toJSON()];
  });
  return { operations: Object.fromEntries(latencies), pushes: emptyDistribution, errors: {}, refusals: {} };
}
