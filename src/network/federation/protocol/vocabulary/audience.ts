import { isRecord } from '../../../../platform/json.ts';
import type { QuotePolicy } from '../../../model/values/quote-policy.ts';
import { documentOf, listOf, publicCollection, type Document } from '../document.ts';

export type Audience = 'public' | 'unlisted' | 'followers' | 'direct';

const publicNames: readonly unknown[] = [publicCollection, 'as:Public', 'Public'];

const idsOf = (value: unknown): unknown[] => listOf(value).map((each) => (isRecord(each) ? each['id'] : each));

/** Anything that is addressed neither to the public nor to the author's own followers is a direct message. */
export function readAudience(document: Document, followersUri: string | null): Audience {
  const [to, cc] = [idsOf(document['to']), idsOf(document['cc'])];
  if (to.some((id) => publicNames.includes(id))) return 'public';
  if (cc.some((id) => publicNames.includes(id))) return 'unlisted';
  return followersUri !== null && [...to, ...cc].includes(followersUri) ? 'followers' : 'direct';
}

export function writeAudience(audience: Audience, author: string, addressees: readonly string[]): { to: string[]; cc: string[] } {
  const followers = `${author}/followers`;
  if (audience === 'public') return { to: [publicCollection], cc: [followers, ...addressees] };
  if (audience === 'unlisted') return { to: [followers], cc: [publicCollection, ...addressees] };
  return audience === 'followers' ? { to: [followers], cc: [...addressees] } : { to: [...addressees], cc: [] };
}

/** FEP-044f. Servers that state no policy, such as Misskey, let everyone quote. */
export function readQuotePolicy(document: Document, followersUri: string | null): QuotePolicy {
  const rule = documentOf(documentOf(document['interactionPolicy'])?.['canQuote']);
  if (rule === undefined) return 'everybody';
  const allowed = readAudience({ to: rule['automaticApproval'] }, followersUri);
  if (allowed === 'public') return 'everybody';
  return allowed === 'followers' ? 'followers' : 'nobody';
}

export function writeQuotePolicy(policy: QuotePolicy, author: string): Document {
  return { canQuote: { automaticApproval: [{ everybody: publicCollection, followers: `${author}/followers`, nobody: author }[policy]] } };
}
