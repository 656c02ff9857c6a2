import { drawCharts, escaped } from './chart.ts';
import { meanCpu } from './cpu-meter.ts';
import { chartsOfRun } from './run-charts.ts';
import type { LabResult } from './run.ts';
import { drawStages } from './stage-chart.ts';
import { stageDescriptions, type Stage } from './stages.ts';
import { drawTopology } from './topology-chart.ts';
import { takenByOthers, verdictOf } from './verdict.ts';

type Row = readonly (string | number)[];

/** The tables of a report, shared by the Markdown and HTML versions. */
export function tablesOf(result: LabResult): { readonly title: string; readonly head: Row; readonly rows: readonly Row[] }[] {
  const { load, stages, faults, verified, unverified, about, toLast, cpu } = result;
  const latencies = {
    ...load.whole.operations,
    ...(load.whole.pushes.count > 0 && { 'subscription events (from post to subscriber)': load.whole.pushes }),
    ...(toLast.count > 0 && { 'posts (to their last subscriber)': toLast }),
  };
  const others = takenByOthers(result);
  return [
    {
      title: `Client latency, in milliseconds${others === undefined ? '' : ` (UNRELIABLE: other programs used ${others})`}`,
      head: ['', 'count', 'per second', 'p50', 'p90', 'p99', 'max'],
      rows: Object.entries(latencies).map(([name, { count, p50, p90, p99, max }]) => [
        name,
        count,
        Math.round((10 * count) / load.seconds) / 10,
        p50,
        p90,
        p99,
        max,
      ]),
    },
    {
      title: 'Mean time in each stage, in milliseconds',
      head: ['stage', 'mean', 'measures'],
      rows: (Object.keys(stages) as Stage[]).map((stage) => [stage, stages[stage]!, stageDescriptions[stage]]),
    },
    { title: 'CPU use by component, in cores', head: Object.keys(meanCpu(cpu)), rows: [Object.values(meanCpu(cpu))] },
    { title: 'Errors seen by clients', head: ['code', 'count'], rows: Object.entries(load.whole.errors) },
    {
      title: 'Faults',
      head: ['fault', 'target', 'from second', 'to second'],
      rows: faults.map(({ kind, at, from, to }) => [kind, at, from, to]),
    },
    {
      title: 'Invariants',
      head: ['', 'found'],
      rows: [
        [
          'log, read models, timelines, acknowledged commands and subscription events (starling verify)',
          verified === undefined ? (unverified ?? 'not checked') : verified.sound ? 'sound' : 'BROKEN',
        ],
        ...(verified?.faults ?? []).filter(({ count }) => count > 0).map(({ section, says, count }) => [`${section}: ${says}`, count]),
        ['subscribers who did not get their last post in time', load.pushesMissing],
        ['actions skipped because too many were in flight', load.leftOut],
      ],
    },
    {
      title: 'Settings',
      head: ['', ''],
      rows: Object.entries(about)
        .filter(([name, value]) => value !== undefined && !['says', 'out'].includes(name))
        .map(([name, value]) => [name, String(value)]),
    },
  ].filter(({ rows, head }) => rows.length > 0 && head.length > 0);
}

export function markdownOf(result: LabResult): string {
  const { about } = result;
  const cell = (value: string | number) => String(value).replaceAll('|', '\\|');
  const line = (row: Row) => `| ${row.map(cell).join(' | ')} |`;
  const tables = tablesOf(result).map(({ title, head, rows }) =>
    [`## ${title}`, '', line(head), line(head.map(() => '---')), ...rows.map(line), ''].join('\n'),
  );
  return [`# ${about.scenario}: ${about.says}`, '', verdictOf(result), '', ...tables].join('\n');
}

const style = `
:root { color-scheme: light dark; --ink: light-dark(#1d2430, #e6e9ef); --soft: light-dark(#5d6675, #9aa4b5); --line: light-dark(#dfe3ea, #313947); --paper: light-dark(#fff, #151922) }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); max-width: 56rem; margin: 3rem auto; padding: 0 1.25rem }
h1 { font-size: 1.6rem; line-height: 1.2 } h2 { font-size: 1.05rem; margin: 2.2rem 0 .5rem }
.verdict { font-size: 1.15rem } figure { margin: 2rem 0 } figcaption { font-weight: 600 } figcaption span { color: var(--soft); font-weight: 400; margin-right: .6em }
svg { width: 100%; height: auto } svg text { font-size: 11px; fill: var(--soft) } .grid { stroke: var(--line); fill: none } 
.host { fill: none; stroke: #3f7fd0; stroke-width: 1.4 } .switch { fill: var(--soft) } .client { fill: #3f7fd0 }
table { border-collapse: collapse; width: 100% } th, td { text-align: left; padding: .3rem .8rem .3rem 0; border-bottom: 1px solid var(--line); font-variant-numeric: tabular-nums; vertical-align: top } th { color: var(--soft); font-weight: 500 }`;

/** Renders the report as a self-contained HTML page. */
export function pageOf(result: LabResult): string {
  const { about } = result;
  const cells = (row: Row, tag: 'td' | 'th') => `<tr>${row.map((value) => `<${tag}>${escaped(String(value))}</${tag}>`).join('')}</tr>`;
  const tables = tablesOf(result).map(
    ({ title, head, rows }) =>
      `<h2>${escaped(title)}</h2><table>${cells(head, 'th')}${rows.map((row) => cells(row, 'td')).join('')}</table>`,
  );
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escaped(about.scenario)} - Starling lab</title><style>${style}</style>
<h1>${escaped(about.scenario)}: ${escaped(about.says)}</h1>
<p class="verdict">${escaped(verdictOf(result))}</p>
<figure>${drawCharts(chartsOfRun(result))}</figure>
${drawStages(result)}
${drawTopology(result)}
${tables.join('\n')}
</html>
`;
}
