import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Case } from '../decisions/case.ts';
import { readContestableDecisions } from '../record/queries.ts';
import { findEvidence, type Evidence } from './posts.ts';
import { readDecidedProfiles, readReportedProfiles } from './profiles.ts';
import { findReportCutoff } from './report-cutoff.ts';
import { findActionEvidence, listEvidenceVersions } from './service.ts';
import type { EvidenceServices } from '../../model/read-event.ts';

export interface NeededEvidence {
  readonly description: string;
  /** Returns everything that moderators see of it. */
  readonly read: (services: EvidenceServices) => Promise<unknown>;
}

/** Lists the evidence of the reports that were open just before `place`, and of earlier decisions with an open or possible appeal. */
export async function* listNeededEvidence(db: Queryable, place: string, now: number): AsyncGenerator<NeededEvidence> {
  const cases = await db.query<Case & { readonly reportId: string }>({
    text: `select user_id as "userId", post_id as "postId", min(id::text) as "reportId" from ${live}.reports
      where place < $1 and (closed_place is null or closed_place >= $1) group by user_id, post_id`,
    values: [place],
  });
  for (const subject of cases) yield { description: `report ${subject.reportId}`, read: (services) => readCase(services, subject, place) };

  const readPage = (before: string) => readContestableDecisions(db, before, now);
  for (let page = await readPage(place); page.length > 0; page = await readPage(page.at(-1)!.id))
    for (const entry of page)
      yield {
        description: `an appeal against decision ${entry.decisionId}`,
        read: async (services) => [
          await withVersions(services, await findActionEvidence(services, entry)),
          await readDecidedProfiles(services, entry, now),
        ],
      };
}

async function readCase(services: EvidenceServices, subject: Case, place: string): Promise<unknown> {
  if (subject.postId === null) return readReportedProfiles(services, subject.userId, Number.MAX_SAFE_INTEGER, place);
  return withVersions(services, await findEvidence(services, subject.postId, await findReportCutoff(services.database, subject, place)));
}

async function withVersions(services: EvidenceServices, post: Evidence | undefined): Promise<unknown> {
  return post && { post, versions: await listEvidenceVersions({ services }, post) };
}
