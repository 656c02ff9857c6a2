import type { Run } from './harness.ts';
import { cells, figure, headings } from './table.ts';

const legend = [
  "A ratio is the median of the rounds' ratios, so it can differ from the ratio of the two figures before it.",
  'A result is undecided if some of its rounds meet the target and others do not.',
].join(' ');

/** Each run has its own section, because figures from different machines or data sets are not comparable. */
export function allResults(runs: readonly Run[]): string {
  return `${['# Benchmark results', legend, ...runs.map(markdown)].join('\n\n')}\n`;
}

function markdown({ machine, data, results }: Run): string {
  const row = (fields: readonly string[]) => `| ${fields.join(' | ')} |`;
  const latencies = results.flatMap(({ title, latencyMs }) => {
    if (latencyMs === undefined) return [];
    const { p50, p90, p99, p999 } = latencyMs;
    return `- ${title.replace(/, p99$/, '')}: p50 ${figure(p50)} ms, p90 ${figure(p90)}, p99 ${figure(p99)}, p99.9 ${figure(p999)}.`;
  });
  const warnings = results.flatMap((result) => (result.warnings ?? []).map((text) => `- ${result.title}: ${text}.`));
  const scenarios = [...new Set(results.map(({ scenario }) => scenario))];
  return [
    `## Run of ${machine.date.slice(0, 10)} at commit ${machine.commit}`,
    '',
    `\`npm run bench -- ${scenarios.join(' ')}\` on ${data}, ${machine.cores} cores (${machine.cpu}), ${machine.memoryGb} GB, Node ${machine.node}:`,
    '',
    row(headings),
    row(headings.map(() => '---')),
    ...results.map((result) => row(cells(result))),
    ...(latencies.length === 0 ? [] : ['', ...latencies]),
    ...(warnings.length === 0 ? [] : ['', 'These results are less certain:', '', ...warnings]),
  ].join('\n');
}
