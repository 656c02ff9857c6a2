import { median, ratioResult, type RatioDescription, type Rate, type Result } from '../harness.ts';
import { cpuMicrosOf, rateOf, type Measurement, type Sample, type Work } from './sides.ts';
import { isSteady } from './steady.ts';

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

export function costOf({ samples, warmUp }: Measurement): Pick<Rate, 'cpuMicros' | 'warmUpCpuMicros'> {
  return { cpuMicros: median(samples.map(cpuMicrosOf)), ...(warmUp && { warmUpCpuMicros: warmUp }) };
}

export function warningsAbout({ warmUp, samples }: Measurement, name = 'the measured side'): readonly string[] {
  const disturbed = samples.filter(({ isDisturbed }) => isDisturbed).length;
  return [
    ...(warmUp === undefined || isSteady(warmUp) ? [] : [`${name} was not steady after warm-up round ${warmUp.length}`]),
    ...(disturbed === 0 ? [] : [`another server was busy during ${disturbed} of ${samples.length} rounds of ${name}`]),
  ];
}
