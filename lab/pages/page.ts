import Papa from 'papaparse';
import { meanCpu, otherPrograms } from '../cpu-meter.ts';
import type { LabResult } from '../run.ts';
import type { VariantResult } from '../sweep.ts';
import { judge } from '../verdict.ts';
import { cores, ms, thousands } from './figures.ts';

/** At least one: without results there is no page. */
export type PageResults = readonly [VariantResult, ...VariantResult[]];

/**
 * A page in docs/lab. Its figures come out of the runs. What explains them is written here and must hold whatever the figures are.
 */
export interface LabPage {
  readonly title: string;
  /** The runs, as one types them after `npm run lab --`. */
  readonly command: string;
  /** What happens, in a sentence or two. */
  readonly setting: string;
  /** What came out, in a sentence or two with figures. */
  found(results: PageResults): string;
  /** As SVG. */
  picture(results: PageResults): string;
  /** What it shows, for those who do not see it. */
  readonly shown: string;
  table(results: PageResults): PageTable;
  /** What one learns from it. */
  readonly lessons: readonly string[];
}

export interface PageTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
}

/** The Markdown of a page, its picture, and its table as CSV. `changes`: options that this time differ from those of the page. */
export function writeLabPage(
  name: string,
  { page, changes, results }: { page: LabPage; changes: string; results: PageResults },
): { text: string; picture: string; table: string } {
  const { head, rows } = page.table(results);
  const text = [
    `# ${page.title}`,
    '',
    `**${page.found(results)}**`,
    '',
    page.setting,
    '',
    // A smaller machine needs smaller runs, and nobody shall take their figures for others.
    ...(changes === '' ? [] : [`**These figures come from runs with other numbers: \`${changes}\`.**`, '']),
    '```sh',
    `npm run lab -- ${page.command}`,
    '```',
    '',
    `![${page.shown}](${name}.svg)`,
    '',
    ...page.lessons.map((lesson) => `- ${lesson}`),
    '',
    [`[All figures](${name}.csv).`, ...conditionsOf(results.map(({ result }) => result))].join(' '),
    '',
  ].join('\n');
  return { text, picture: page.picture(results), table: Papa.unparse([head, ...rows], { newline: '\n' }) };
}

/** Without them, nobody could judge the figures. */
function conditionsOf(results: readonly LabResult[]): string[] {
  const { about } = results[0]!;
  const verdicts = results.map(judge);
  const others = Math.max(...results.map(({ cpu }) => meanCpu(cpu)[otherPrograms] ?? 0));
  const late = Math.max(...results.map(({ load }) => load.clientLateP99));
  const sum = (section: string, name: string) =>
    results.reduce((total, { verified }) => total + (verified?.looked[section]?.[name] ?? 0), 0);
  const pushes = sum('pushes', 'pushes');
  const checked = `${thousands(sum('acknowledged commands', 'accepted'))} acknowledged commands${pushes === 0 ? '' : ` and ${thousands(pushes)} pushes`}`;
  const broken = results.flatMap(({ verified }) => verified?.faults ?? []).filter(({ count }) => count > 0);
  const missing = results.reduce((total, { load }) => total + load.pushesMissing, 0);
  return [
    verdicts.every((verdict) => verdict === 'held')
      ? `Every invariant held for ${checked}.`
      : `**${verdicts.includes('broken') ? 'An invariant is broken' : 'It is not proven that every invariant held'}**: ${[...broken.map(({ section, says, count }) => `${section}: ${count} ${says}`), `${missing} subscribers without their last post`].join('; ')}.`,
    `${about.at.slice(0, 10)}, ${about.machine}, commit ${about.commit}, seed ${about.seed}.`,
    ...(others < 0.1 ? [] : [`Other programs took up to ${cores(others)}.`]),
    `Clients acted up to ${ms(late)} late (p99).`,
  ];
}
