import { readFileSync } from 'node:fs';
import { limits } from '../../src/config/limits.ts';
import { page, splitFirstSentence, table } from './markdown.ts';

export function limitsPage(): string {
  const files = [...readConfigFile('limits').matchAll(/\.\.\.(\w+)Limits/g)].map(([, name]) => readConfigFile(`limits/${name}`));
  const sections = files.flatMap((source) => source.split(/^ {2}\/\/ -+ /m).slice(1));
  return page(
    'Limits',
    'This page lists the sizes, counts and timeouts that Starling enforces. They are constants in `src/config/limits`, and are not configurable unless a note names a setting. The hourly [rate limits](../building/rate-limits.md) per account are separate, and you can configure them.',
    'A grapheme is what a reader sees as one character, such as a letter with its accents or a whole emoji.',
    ...sections.flatMap((section) => [`## ${section.split('\n')[0]}`, table(['Limit', 'Value', 'Notes'], rowsOf(section))]),
  );
}

const readConfigFile = (name: string): string => readFileSync(new URL(`../../src/config/${name}.ts`, import.meta.url), 'utf8');

function rowsOf(section: string): string[][] {
  return [...section.matchAll(/^ {2}(?:\/\*\*(.*?)\*\/\s+)?(\w+)[:,]/gms)].map(([, comment, name]) => {
    if (comment === undefined) throw new Error(`Add a doc comment to ${name} in src/config/limits.`);
    const [label, notes] = splitFirstSentence(comment.replaceAll(/\n\s*\*? ?/g, ' ').trim());
    return [label, formatLimit(name as keyof typeof limits), notes];
  });
}

const timeUnits = { days: 86_400_000, hours: 3_600_000, minutes: 60_000, seconds: 1_000, milliseconds: 1 };
const sizeUnits = { GiB: 1024 ** 3, MiB: 1024 ** 2, KiB: 1024, bytes: 1 };

/** The limit's name determines its unit. */
function formatLimit(name: keyof typeof limits): string {
  const units: Record<string, number> = name.includes('Ms') ? timeUnits : name.includes('Bytes') ? sizeUnits : {};
  const [unit, size] = Object.entries(units).find(([, each]) => limits[name] % each === 0) ?? ['', 1];
  const count = limits[name] / size;
  return `${count.toLocaleString('en')} ${count === 1 ? unit.replace(/s$/, '') : unit}`.trim();
}
