import { readModelTable } from '../../model/declarations/table.ts';
import { rowsIfPostHas } from '../posts/parts.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { hasNoPost } from '../../model/declarations/post-removal.ts';

const matchPost = ({ postId }: { readonly postId: string }) => ({ post_id: postId });

/** Quotes that are neither revoked nor held, including quotes of deleted posts. */
export const quotes = readModelTable({
  name: 'quotes',
  columns: {
    post_id: 'uuid not null',
    author_id: 'uuid not null',
    quoted_id: 'uuid not null',
    quoted_author_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['post_id'],
  indexes: { quotes_of_post: '(quoted_id, place)' },
  addedBy: {
    PostCreated: rowsIfPostHas(['quote'], ({ postId }, { user }, quote) => ({
      post_id: postId,
      author_id: user,
      quoted_id: quote.postId,
      quoted_author_id: quote.authorId,
    })),
    QuoteApproved: ({ postId, authorId, quotedId }, { user }) => ({
      post_id: postId,
      author_id: authorId,
      quoted_id: quotedId,
      quoted_author_id: user,
    }),
  },
  unless: hasNoPost(`posts.id = new.post_id and not ${wasDeleted('posts.author_id')}`),
  removedBy: { PostDeleted: matchPost, QuoteRevoked: matchPost, QuoteHeld: matchPost },
  countedIn: { 'posts.quote_count': 'quoted_id' },
  onPostRemoval: { by: 'post_id', alsoWrittenBy: ['QuoteApproved', 'QuoteRevoked'], indexed: ['quoted_id'] },
  onAccountDeletion: 'in-batches',
});

/** Quotes between remote users that lack a valid authorization. */
export const heldQuotes = readModelTable({
  name: 'held_quotes',
  columns: { post_id: 'uuid not null', place: 'bigint not null' },
  key: ['post_id'],
  addedBy: { QuoteHeld: matchPost },
  removedBy: { PostDeleted: matchPost, QuoteRevoked: matchPost, QuoteApproved: matchPost },
  onAccountDeletion: 'in-batches',
});

export const defaultQuotePolicies = readModelTable({
  name: 'default_quote_policies',
  columns: { user_id: 'uuid not null', policy: 'text not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { DefaultQuotePolicyChosen: ({ policy }, { user }) => ({ user_id: user, policy }) },
  removedBy: { DefaultQuotePolicyChosen: (_, { user }) => ({ user_id: user }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
