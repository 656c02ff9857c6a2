import Papa from 'papaparse';
import { meanCpu, otherPrograms } from '../cpu-meter.ts';
import type { LabResult } from '../run.ts';
import type { VariantResult } from '../repeats.ts';
import { judge } from '../verdict.ts';
import { cores, ms, thousands } from './figures.ts';

export type PageResults = readonly [VariantResult, ...VariantResult[]];

/** A page in docs/lab. Its figures come from the runs. The fixed text must be true whatever the figures are. */
export interface LabPage {
  readonly title: string;
  /** The arguments after `npm run lab --`, for each command. All need the same `--repeat`, and their variants need different names. */
  readonly commands: readonly string[];
  /** The setup. */
  readonly setting: string;
  /** The headline result, in a sentence or two. */
  summary(results: PageResults): string;
  /** Returns an SVG. */
  chart(results: PageResults): string;
  readonly altText: string;
  /** A small table that the page itself shows. */
  overview?(results: PageResults): PageTable;
  /** All figures, for the CSV file. */
  table(results: PageResults): PageTable;
  readonly lessons: readonly string[];
}

export interface PageTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
}

/** Renders a page as Markdown, an SVG chart and a CSV table. `changes` contains options that override the page's commands. */
export function writeLabPage(
  name: string,
  { page, changes, results }: { page: LabPage; changes: string; results: PageResults },
): { text: string; chart: string; table: string } {
  const { head, rows } = page.table(results);
  const text = [
    `# ${page.title}`,
    '',
    `**${page.summary(results)}**`,
    '',
    page.setting,
    '',
    // A smaller machine needs smaller runs, and their figures must be labeled as such.
    ...(changes === '' ? [] : [`**These figures were measured with different options: \`${changes}\`.**`, '']),
    '```sh',
    ...page.commands.map((command) => `npm run lab -- ${command}`),
    '```',
    '',
    `![${page.altText}](${name}.svg)`,
    '',
    ...(page.overview ? [...markdownRows(page.overview(results)), ''] : []),
    ...page.lessons.map((lesson) => `- ${lesson}`),
    '',
    [`[All figures](${name}.csv).`, ...conditionsOf(results.map(({ result }) => result))].join(' '),
    '',
  ].join('\n');
  return { text, chart: page.chart(results), table: Papa.unparse([head, ...rows], { newline: '\n' }) };
}

function markdownRows({ head, rows }: PageTable): string[] {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`);
}

/** Describes the conditions of the measurement. */
function conditionsOf(results: readonly LabResult[]): string[] {
  const { about } = results[0]!;
  const verdicts = results.map(judge);
  const others = Math.max(...results.map(({ cpu }) => meanCpu(cpu)[otherPrograms] ?? 0));
  const late = Math.max(...results.map(({ load }) => load.clientLateP99));
  const sum = (section: string, name: string) =>
    results.reduce((total, { verified }) => total + (verified?.looked[section]?.[name] ?? 0), 0);
  const pushes = sum('pushes', 'pushes');
  const checked = `${thousands(sum('acknowledged commands', 'accepted'))} acknowledged commands${pushes === 0 ? '' : ` and ${thousands(pushes)} subscription events`}`;
  const broken = results.flatMap(({ verified }) => verified?.faults ?? []).filter(({ count }) => count > 0);
  const missing = results.reduce((total, { load }) => total + load.pushesMissing, 0);
  return [
    verdicts.every((verdict) => verdict === 'held')
      ? `Every invariant held for ${checked}.`
      : `**${verdicts.includes('broken') ? 'An invariant is broken' : 'It is not proven that every invariant held'}**: ${[...broken.map(({ section, says, count }) => `${section}: ${count} ${says}`), `${missing} subscribers without their last post`].join('; ')}.`,
    `Measured on ${about.at.slice(0, 10)} with ${about.machine}, commit ${about.commit}, seed ${about.seed}.`,
    ...(others < 0.1 ? [] : [`Other programs used up to ${cores(others)}.`]),
    `The load generators lagged by up to ${ms(late)} (p99).`,
  ];
}
