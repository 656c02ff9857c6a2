import { publicEvent } from '../../model/declarations/public-event.ts';

export const quotePublicEvents = [
  publicEvent({
    type: 'quote.revoked',
    from: 'QuoteRevoked',
    description: 'The user removed their post from a post that quotes it. The quoting post remains, without the quote.',
    fields: { postId: ['string', 'The quoting post.'] },
    toData: ({ postId }) => ({ postId }),
  }),
];
