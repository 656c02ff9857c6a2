import { limits } from '../../../../config/limits.ts';
import { reportItems } from '../../../moderation/reports/service/file.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { requireBudget } from '../../stores/budgets/content.ts';
import { markApplied, recordActivity } from '../../delivery/ledger/queries.ts';
import { identify } from '../../delivery/ledger/reversible.ts';
import { findObject, type KnownObject } from '../../stores/objects/queries.ts';
import { hostOf, listOf, urisOf } from '../../protocol/document.ts';
import { isLocalUri, objectUri, parseActorUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import { contextFor, remoteContext, type FederatingServices } from '../../server/services.ts';
import { cleanText } from '../../protocol/vocabulary/text.ts';
import { findPostIdAt } from '../../../content/posts/position-queries.ts';
import { keyOf } from '../../../model/rows/user-row.ts';

const objectsMax = 20;

/** Files a report in the name of the sender, which is usually a server's own actor. */
export const handleFlag: ActivityHandler = async (incoming) => {
  const { services, activity, actorUri } = incoming;
  const { database, federation } = services;
  if (federation.domains.ruleFor(hostOf(actorUri))?.rejectReports) return true;
  const uris = urisOf(listOf(activity['object']).slice(0, objectsMax));
  const objects = (await Promise.all(uris.map((uri) => findReportable(services, uri)))).filter((object) => object !== undefined);
  const named = uris.find((uri) => parseActorUri(federation.origin, uri));
  const user =
    named || !objects[0]
      ? await findFederatedUserByUri(services, named)
      : await contextFor(services, null).loaders.users.load(objects[0].authorId);
  if (!user) return true;

  await requireBudget(services, hostOf(actorUri), 'REPORTS', 1);
  const [reporter, flag] = [await incoming.ensureActor(), { actorUri, uri: identify(incoming).uri }];
  if (!(await recordActivity(database, flag, { userId: reporter.userId, kind: 'Flag', target: keyOf(user) }))) return true;
  // Lemmy puts the reason in `summary`.
  const comment = cleanText(activity['content'] || activity['summary'], limits.reportReasonGraphemesMax);
  const reported = objects.length > 0 ? objects : await findLinked(services, comment);
  const items = [...new Set(reported.flatMap(({ id, authorId }) => (authorId === user.id ? id : [])))];
  await reportItems(remoteContext(services, reporter), { handle: user.id, items, category: hostOf(actorUri), comment });
  await markApplied(database, flag);
  return true;
};

/** Misskey names the reported post only by a link in the comment, which leads to its page or its id. */
async function findLinked(services: FederatingServices, comment: string): Promise<KnownObject[]> {
  const { origin } = services.federation;
  const links = comment.split(/\s+/).filter((word) => word.startsWith(`${origin}/`));
  const objects = links.slice(0, objectsMax).map(async (link) => {
    const position = services.numericIds.parse(/\/@[^/]+\/(\d+)$/.exec(link)?.[1] ?? '');
    const id = position && (await findPostIdAt(services.database, position));
    return findObject(services, id ? objectUri(origin, id) : link);
  });
  return (await Promise.all(objects)).filter((object) => object !== undefined);
}

/** A local post or message, or a remote reply to a local user. Mastodon forwards a report about a reply to that user's server too. */
async function findReportable(services: FederatingServices, uri: string): Promise<KnownObject | undefined> {
  const object = await findObject(services, uri);
  if (object === undefined || isLocalUri(services.federation.origin, uri)) return object;
  const { loaders } = contextFor(services, object.authorId);
  const parentAuthorId = (await loaders.posts.load(object.id))?.parentAuthorId;
  const parentAuthor = parentAuthorId && (await loaders.users.load(parentAuthorId));
  return parentAuthor && !parentAuthor.remote ? object : undefined;
}
