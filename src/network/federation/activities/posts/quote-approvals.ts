import type { UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { isRetracted } from '../../delivery/ledger/queries.ts';
import { hostOf } from '../../protocol/document.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import { recheckAfterCache, type RecheckTask } from '../../delivery/tasks/recheck.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { statesQuotePolicy } from '../../protocol/vocabulary/interaction-policy.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { verifyApproval } from './approval.ts';

// FEP-044f between two remote users. A quote is held until its authorization has been verified, and again as soon as its post arrives without it.
// These updates can arrive in any order, so a quote is revoked permanently only when the quoted author's server stops serving the authorization.

interface RemoteQuote {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly uri: string;
  readonly quotedId: PostId;
  readonly quotedUri: string;
  readonly approverId: UserId;
  readonly approverUri: string;
  readonly isShown: boolean;
  /** The authorization that was last verified. */
  readonly approvalUri: string | null;
}

interface Verification {
  readonly postId: PostId;
  /** Defaults to the authorization that was last verified. */
  readonly uri?: string | undefined;
  /** A cache may still serve an authorization that has just been revoked. */
  readonly onlyRevokes?: true;
}

/** Returns undefined unless the post is remote and quotes another remote user. */
async function findRemoteQuote(services: FederatingServices, postId: PostId): Promise<RemoteQuote | undefined> {
  await waitForLogTail(services);
  const text = `select posts.id as "postId", posts.author_id as "authorId", own.uri, quoted.id as "quotedId", quoted.uri as "quotedUri",
      approver.user_id as "approverId", approver.uri as "approverUri",
      exists (select from ${live}.quotes where post_id = posts.id) as "isShown",
      (select uri from starling.federation_quote_approvals where post_id = posts.id) as "approvalUri"
    from ${live}.posts join ${live}.remote_objects own using (id) join ${live}.remote_objects quoted on quoted.id = posts.quoted_id
    join ${live}.remote_actors approver on approver.user_id = quoted.author_id
    where posts.id = $1 and quoted.author_id <> posts.author_id`;
  return (await services.database.query<RemoteQuote>({ name: 'remote-quote', text, values: [postId] }))[0];
}

/** Call it for each version of a post that quotes another. */
export async function updateQuoteApproval(services: FederatingServices, postId: PostId, { quoteApproval }: Note): Promise<void> {
  const quote = await findRemoteQuote(services, postId);
  if (quote === undefined) return;
  const [uri, host] = [quoteApproval?.uri, hostOf(quote.approverUri)];
  if (uri === undefined && quote.approvalUri !== null) {
    await recheckQuote(services, postId, host);
    await hold(services, quote);
  } else if (quoteApproval && !(quote.isShown && uri === quote.approvalUri))
    await enqueueTasks(services, verifyQuoteTask, [{ input: { postId, uri }, host, userId: quote.authorId }]);
}

/** For a claim that an authorization was deleted, from someone who cannot speak for it. */
export async function recheckAuthorization(services: FederatingServices, uri: string): Promise<void> {
  for (const postId of await findApprovedQuotes(services.database, uri)) await recheckQuote(services, postId, hostOf(uri));
}

export async function findApprovedQuotes(db: Queryable, uri: string): Promise<PostId[]> {
  const text = 'select post_id from starling.federation_quote_approvals where uri = $1';
  return (await db.query<{ post_id: PostId }>({ name: 'quote-by-approval', text, values: [uri] })).map((row) => row.post_id);
}

export async function saveQuoteApproval(db: Queryable, postId: PostId, authorId: UserId, uri: string): Promise<void> {
  const text = 'insert into starling.federation_quote_approvals values ($1, $2, $3) on conflict (post_id) do update set uri = $3';
  await db.query({ text, values: [postId, authorId, uri] });
}

async function recheckQuote(services: FederatingServices, postId: PostId, host: string): Promise<void> {
  await enqueueTasks(services, verifyQuoteTask, [{ input: { postId, onlyRevokes: true }, host }]);
  await recheckAfterCache(services, recheckQuoteTask, { input: postId, host });
}

export const verifyQuoteTask: Task<Verification> = {
  name: 'verify quote',
  async run(services, { postId, uri: claimed, onlyRevokes }) {
    const quote = await findRemoteQuote(services, postId);
    if (quote === undefined) return;
    const { authorId, quotedId, approverId, approverUri, approvalUri } = quote;
    const uri = claimed ?? approvalUri;
    if (uri === null) {
      // A server that states no policy, such as Misskey, issues no authorizations.
      return statesQuotePolicy(await services.federation.client.fetchDocument(quote.quotedUri))
        ? hold(services, quote)
        : approve(services, quote);
    }
    const expected = { type: 'QuoteAuthorization', approver: approverUri, object: quote.uri, target: quote.quotedUri } as const;
    const verdict = await verifyApproval(services, uri, expected);
    if (verdict === 'valid') await saveQuoteApproval(services.database, postId, authorId, uri);
    // A Delete may have overtaken the post.
    if ((verdict === 'gone' && uri === approvalUri) || (await isRetracted(services.database, { actorUri: approverUri, uri })))
      await sendCommand(remoteContext(services, { userId: approverId }), { type: 'RevokeQuote', postId, quotedId }, null);
    else if (verdict !== 'valid') await hold(services, quote);
    else if (!onlyRevokes) await approve(services, quote);
  },
};

export const recheckQuoteTask: RecheckTask<PostId> = {
  name: 'recheck quote',
  run: (services, { subject }, attempt) => verifyQuoteTask.run(services, { postId: subject }, attempt),
};

async function hold(services: FederatingServices, { postId, authorId, isShown }: RemoteQuote): Promise<void> {
  if (isShown) await sendCommand(remoteContext(services, { userId: authorId }), { type: 'HoldQuote', postId }, null);
}

async function approve(services: FederatingServices, { postId, authorId, quotedId, approverId, isShown }: RemoteQuote): Promise<void> {
  if (!isShown)
    await sendCommand(remoteContext(services, { userId: approverId }), { type: 'ApproveQuote', postId, authorId, quotedId }, null);
}
