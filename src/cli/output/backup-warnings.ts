import type { SiteKeyProblem } from '../../operations/backup/saved-site-key.ts';
import { describeDamage } from '../../network/instance/damage/describe.ts';
import { inheritedDamage, type Manifest } from '../../operations/backup/manifest.ts';
import { parseDamage } from '../../platform/damage.ts';

export const siteKeyProblems: Readonly<Record<SiteKeyProblem, string>> = {
  missing: 'STARLING_SITE_KEY is not set',
  wrong: "STARLING_SITE_KEY cannot decrypt the site's signing key for federation",
};

export const newPositionsWarning =
  'Warning: EventStoreDB has its own positions, so the restored site has new URLs for all posts, and no sessions or read markers. See docs/running/eventstoredb.md.';

const lostStateWarning =
  'Warning: this backup is of a damaged database, so it may lack the state tables, such as sessions and read markers. See docs/reference/data.md.';

export function restoredDamageWarnings(manifest: Pick<Manifest, 'damage'>): string[] {
  const warnings = describeDamage(inheritedDamage(manifest)).map((sentence) => `Warning: in this backup, ${sentence}.`);
  return parseDamage(manifest.damage).some(({ part }) => part === 'database') ? [...warnings, lostStateWarning] : warnings;
}
