import type { Run } from './harness.ts';
import { cells, figure, headings } from './table.ts';

const begin = '<!-- results: written by npm run bench -->';
const end = '<!-- end of results -->';

/** What people ask first. */
const headlines = new Set([
  'import, 64 in flight',
  'replay of all projections, time',
  'home timeline pages of 20',
  'home timeline pages over a Redis fan-out',
  'home timeline pages over plain SQL',
  'posts, durable, over plain SQL',
  'posts, durable',
  'post to 3,469 subscribers, same document',
]);

/** The page with the headlines of this run in place of those before. */
export function withResults(page: string, run: Run): string {
  const [from, to] = [page.indexOf(begin), page.indexOf(end)];
  if (from < 0 || to < from) throw new Error(`the page lacks the lines "${begin}" and "${end}"`);
  const results = run.results.filter(({ title }) => headlines.has(title));
  return `${page.slice(0, from + begin.length)}\n\n${markdown({ ...run, results })}\n\n${page.slice(to)}`;
}

export function allResults(run: Run): string {
  return `# All results of the bench\n\n${markdown(run)}\n`;
}

function markdown({ machine, data, results }: Run): string {
  const row = (fields: readonly string[]) => `| ${fields.join(' | ')} |`;
  const latencies = results.flatMap(({ title, latencyMs }) => {
    if (latencyMs === undefined) return [];
    const { p50, p90, p99, p999 } = latencyMs;
    return `- ${title.replace(/, p99$/, '')}: p50 ${figure(p50)} ms, p90 ${figure(p90)}, p99 ${figure(p99)}, p99.9 ${figure(p999)}.`;
  });
  return [
    `${machine.date.slice(0, 10)}, ${data}, ${machine.cores} cores (${machine.cpu}), ${machine.memoryGb} GB, Node ${machine.node}, commit ${machine.commit}:`,
    '',
    row(headings),
    row(headings.map(() => '---')),
    ...results.map((result) => row(cells(result))),
    ...(latencies.length === 0 ? [] : ['', ...latencies]),
  ].join('\n');
}
