import { activityStreams, type Document } from '../document.ts';

const reference = (id: string): object => ({ '@id': id, '@type': '@id' });

/** Terms are defined inline, so that a receiver has to fetch no context that it does not know. */
const context = [
  activityStreams,
  'https://w3id.org/security/v1',
  {
    toot: 'http://joinmastodon.org/ns#',
    schema: 'http://schema.org#',
    gts: 'https://gotosocial.org/ns#',
    sensitive: 'as:sensitive',
    Hashtag: 'as:Hashtag',
    manuallyApprovesFollowers: 'as:manuallyApprovesFollowers',
    alsoKnownAs: reference('as:alsoKnownAs'),
    movedTo: reference('as:movedTo'),
    blurhash: 'toot:blurhash',
    discoverable: 'toot:discoverable',
    indexable: 'toot:indexable',
    suspended: 'toot:suspended',
    votersCount: 'toot:votersCount',
    focalPoint: { '@container': '@list', '@id': 'toot:focalPoint' },
    featured: reference('toot:featured'),
    PropertyValue: 'schema:PropertyValue',
    value: 'schema:value',
    quoteUrl: 'as:quoteUrl',
    _misskey_quote: 'https://misskey-hub.net/ns#_misskey_quote',
    _misskey_reaction: 'https://misskey-hub.net/ns#_misskey_reaction',
    quote: reference('https://w3id.org/fep/044f#quote'),
    quoteAuthorization: reference('https://w3id.org/fep/044f#quoteAuthorization'),
    QuoteRequest: 'https://w3id.org/fep/044f#QuoteRequest',
    QuoteAuthorization: 'https://w3id.org/fep/044f#QuoteAuthorization',
    interactionPolicy: reference('gts:interactionPolicy'),
    canQuote: reference('gts:canQuote'),
    canReply: reference('gts:canReply'),
    canAnnounce: reference('gts:canAnnounce'),
    canLike: reference('gts:canLike'),
    always: reference('gts:always'),
    manualApproval: reference('gts:manualApproval'),
    approvalRequired: reference('gts:approvalRequired'),
    approvedBy: reference('gts:approvedBy'),
    automaticApproval: reference('gts:automaticApproval'),
    interactingObject: reference('gts:interactingObject'),
    interactionTarget: reference('gts:interactionTarget'),
  },
];

export const withContext = (document: Document): Document => ({ '@context': context, ...document });
