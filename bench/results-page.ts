import type { Run } from './harness.ts';
import { cells, figure, headings } from './table.ts';

export function allResults(run: Run): string {
  return `# Benchmark results\n\n${markdown(run)}\n`;
}

function markdown({ machine, data, results }: Run): string {
  const row = (fields: readonly string[]) => `| ${fields.join(' | ')} |`;
  const latencies = results.flatMap(({ title, latencyMs }) => {
    if (latencyMs === undefined) return [];
    const { p50, p90, p99, p999 } = latencyMs;
    return `- ${title.replace(/, p99$/, '')}: p50 ${figure(p50)} ms, p90 ${figure(p90)}, p99 ${figure(p99)}, p99.9 ${figure(p999)}.`;
  });
  const warnings = results.flatMap((result) => (result.warnings ?? []).map((text) => `- ${result.title}: ${text}.`));
  return [
    `${machine.date.slice(0, 10)}, ${data}, ${machine.cores} cores (${machine.cpu}), ${machine.memoryGb} GB, Node ${machine.node}, commit ${machine.commit}:`,
    '',
    row(headings),
    row(headings.map(() => '---')),
    ...results.map((result) => row(cells(result))),
    '',
    "A ratio is the median of the rounds' ratios, so it can differ from the ratio of the two figures before it.",
    ...(latencies.length === 0 ? [] : ['', ...latencies]),
    ...(warnings.length === 0 ? [] : ['', 'These results are less certain:', '', ...warnings]),
  ].join('\n');
}
