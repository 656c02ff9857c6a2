import { limits } from '../../../../config/limits.ts';
import type { Interaction } from '../../../content/interaction-policies/policy.ts';
import { documentOf, listOf, publicCollection, urisOf, type Document } from '../document.ts';
import { readAudience, type Audience } from './audience.ts';

// GoToSocial's `interactionPolicy`. Its releases before 0.20 call the two lists `always` and `approvalRequired`.

/** The URIs of the actors and collections that may interact with a post, without and with the author's approval. */
export interface StatedRule {
  readonly automatic: readonly string[];
  readonly manual: readonly string[];
}

/** It has only the rules that restrict some of those who can see the post. */
export type StatedPolicy = { readonly [Name in Interaction]?: StatedRule };

const properties = { reply: 'canReply', repost: 'canAnnounce', like: 'canLike' } as const;

export function readInteractionPolicy(document: Document, audience: Audience, followersUri: string | null): StatedPolicy {
  const policy = documentOf(document['interactionPolicy']);
  const rules = Object.entries(properties).flatMap(([interaction, property]) => {
    const rule = documentOf(policy?.[property]);
    if (rule === undefined || (interaction === 'repost' && audience === 'followers')) return [];
    const [automatic, manual] = [rule['automaticApproval'] ?? rule['always'], rule['manualApproval'] ?? rule['approvalRequired']];
    const allowed = readAudience({ to: automatic }, followersUri);
    return allowed === 'public' || allowed === audience
      ? []
      : [[interaction, { automatic: readList(automatic), manual: readList(manual) }]];
  });
  return Object.fromEntries(rules) as StatedPolicy;
}

function readList(value: unknown): string[] {
  return readAudience({ to: value }, null) === 'public' ? [publicCollection] : urisOf(listOf(value).slice(0, limits.remoteMentionsMax));
}

/** Whether a post's server issues authorizations for quotes (FEP-044f). */
export const statesQuotePolicy = (document: Document): boolean =>
  documentOf(documentOf(document['interactionPolicy'])?.['canQuote']) !== undefined;

/** Every rule is stated, because older releases of GoToSocial take a missing one as a refusal. */
export function writeInteractionPolicy({ reply, repost, like }: StatedPolicy): Document {
  const write = ({ automatic, manual }: StatedRule = { automatic: [publicCollection], manual: [] }): Document => ({
    automaticApproval: automatic,
    always: automatic,
    ...(manual.length > 0 && { manualApproval: manual, approvalRequired: manual }),
  });
  return { canReply: write(reply), canAnnounce: write(repost), canLike: write(like) };
}
