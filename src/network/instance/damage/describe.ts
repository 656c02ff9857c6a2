import { limits } from '../../../config/limits.ts';
import { printableReason } from '../health/describe.ts';
import { damageParts, type Damage, type DamagePart } from '../../../platform/damage.ts';

const headlines: Readonly<Record<DamagePart, string>> = {
  log: 'the event log is damaged',
  index: "the event log's index is damaged",
  'read-model': 'a read model is damaged',
  database: 'the database is damaged',
  media: 'media files are damaged',
};

export const remedies: Readonly<Record<DamagePart, string>> = {
  log: 'stop Starling and run "starling log repair --from BACKUP" (see docs/running/repair.md)',
  index: 'stop Starling and run "starling log repair" (see docs/running/repair.md)',
  'read-model': 'run "starling replay --force"',
  database: 'see "Damage" in docs/running/monitoring.md',
  media: 'run "starling media repair --from BACKUP"',
};

const reasonsShownMax = 5;

/** Returns one sentence for each damaged part, with its remedy. */
export function describeDamage(damage: readonly Damage[]): string[] {
  return damageParts.flatMap((part) => {
    const reasons = [...new Set(damage.filter((each) => each.part === part).map(({ reason }) => printableReason(reason)))];
    if (reasons.length === 0) return [];
    const more = `and ${reasons.length >= limits.damagePerPartMax ? 'at least ' : ''}${reasons.length - reasonsShownMax} more`;
    const shown = reasons.length > reasonsShownMax ? [...reasons.slice(0, reasonsShownMax), more] : reasons;
    return `${headlines[part]} (${shown.join('; ')}): ${remedies[part]}`;
  });
}

/** For a report that has already listed the details. */
export function describeRemedies(damage: readonly Damage[]): string[] {
  return damageParts
    .filter((part) => damage.some((each) => each.part === part))
    .map((part) => `Because ${headlines[part]}, ${remedies[part]}.`);
}
