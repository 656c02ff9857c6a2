import { median, ratioResult, type RatioDescription, type Rate, type Result } from '../harness.ts';
import { figure } from '../table.ts';
import { cpuMicrosOf, rateOf, type Measurement, type Sample, type Work } from './sides.ts';
import type { CountedRequests } from './statements.ts';
import { isSteady, samplesCompared } from './steady.ts';

/** Compares two sides round by round, by default by their rates. */
export function comparisonResult<Done extends Work>(
  about: RatioDescription,
  { baseline, subject }: Readonly<Record<'baseline' | 'subject', Measurement<Done>>>,
  valueOf: (sample: Sample<Done>) => number = rateOf,
): Result {
  const rounds = subject.samples.map((sample, round) => ({ subject: valueOf(sample), baseline: valueOf(baseline.samples[round]!) }));
  const result = ratioResult(about, rounds);
  return {
    ...result,
    subject: { ...result.subject!, ...costOf(subject) },
    floor: { ...result.floor!, ...costOf(baseline) },
    warnings: [...warningsAbout(subject), ...warningsAbout(baseline, 'the baseline')],
  };
}

/** Adds each side's statements per request, and a note that names those of the measured side. */
export function withStatements(result: Result, { baseline, subject }: Readonly<Record<'baseline' | 'subject', CountedRequests>>): Result {
  const perRequest = ({ sent, counts }: CountedRequests) => {
    const mean = (byName: Readonly<Record<string, number>>) => Object.values(byName).reduce((sum, count) => sum + count, 0) / sent;
    return { requests: mean(counts.requests), projections: mean(counts.projections) };
  };
  const named = Object.entries(subject.counts.requests)
    .toSorted(([, a], [, b]) => b - a)
    .map(([name, count]) => `${figure(count / subject.sent)} × ${name}`);
  return {
    ...result,
    subject: { ...result.subject!, statements: perRequest(subject) },
    floor: { ...result.floor!, statements: perRequest(baseline) },
    notes: [...result.notes, ...(named.length === 0 ? [] : [`statements: ${named.join('; ')}`])],
  };
}

export function costOf({ samples, warmUp }: Measurement): Pick<Rate, 'cpuMicros' | 'warmUpCpuMicros'> {
  return { cpuMicros: median(samples.map(cpuMicrosOf)), ...(warmUp && { warmUpCpuMicros: warmUp }) };
}

export function warningsAbout({ warmUp, samples }: Measurement, name = 'the measured side'): readonly string[] {
  const disturbed = samples.filter(({ isDisturbed }) => isDisturbed).length;
  // Noise can break every series of the short warm-up rounds. If the measured rounds start steady, the warm-up was long enough after all.
  const isWarm = warmUp === undefined || isSteady(warmUp) || isSteady(samples.slice(0, samplesCompared).map(cpuMicrosOf));
  return [
    ...(isWarm ? [] : [`${name} was not steady after warm-up round ${warmUp.length}`]),
    ...(disturbed === 0 ? [] : [`another server was busy during ${disturbed} of ${samples.length} rounds of ${name}`]),
  ];
}
