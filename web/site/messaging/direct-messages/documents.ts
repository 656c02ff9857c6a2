import { person } from '../../model/documents.ts';
import type { Media, Person, PersonName } from '../../model/types.ts';

const message = `{
  id number createdAt text contentWarning sensitive likeCount viewerLikes sender { handle name }
  media { url previewUrl width height animated description focus { x y } blurhash } }`;
export interface Message {
  readonly id: string;
  /** All have the same length, so they compare as texts. */
  readonly number: string;
  readonly createdAt: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly likeCount: number;
  readonly viewerLikes: boolean;
  readonly sender: PersonName;
  readonly media: readonly Media[];
}

const about =
  'id unread muted isRequest viewerMayWrite unavailableCount others(first: 7) { ...Person } readMarks { upTo user { handle name } }';
export interface Conversation {
  readonly id: string;
  readonly unread: number;
  readonly muted: boolean;
  readonly isRequest: boolean;
  readonly viewerMayWrite: boolean;
  readonly others: readonly Person[];
  readonly unavailableCount: number;
  readonly readMarks: readonly { readonly upTo: string; readonly user: PersonName }[];
}

const listed =
  '{ id unread muted unavailableCount others(first: 7) { ...Person } lastMessage { createdAt text contentWarning sender { handle name } media { width } } }';
export interface Listed extends Pick<Conversation, 'id' | 'unread' | 'muted' | 'others' | 'unavailableCount'> {
  readonly lastMessage: (Pick<Message, 'createdAt' | 'text' | 'contentWarning' | 'sender'> & { readonly media: readonly unknown[] }) | null;
}

const page = (node: string) => `{ edges { cursor node ${node} } pageInfo { hasNextPage endCursor position } }`;
const mutation = (field: string, input: string, more = '') =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { ${more} userErrors { code message } } }`;

export const documents = {
  list: `query ($requests: Boolean, $first: Int, $after: String) {
    page: conversations(requests: $requests, first: $first, after: $after) ${page(listed)} } ${person}`,
  conversation: `query ($id: ID, $with: [String!], $after: String) {
    conversation(id: $id, with: $with) { ${about} messages(first: 40, after: $after) ${page(message)} } } ${person}`,
  changes: `subscription { change: messageChanges { conversation { ${about} } message ${message} updated ${message} deletedId } } ${person}`,
  followed: `{ viewer { page: following(first: 6) { edges { node { ...Person } } } } } ${person}`,
  send: mutation('sendMessage', 'SendMessageInput', `message ${message}`),
  delete: mutation('deleteMessage', 'DeleteMessageInput'),
  like: mutation('likeMessage', 'LikeMessageInput', `message ${message}`),
  unlike: mutation('unlikeMessage', 'LikeMessageInput', `message ${message}`),
  markRead: mutation('markConversationRead', 'ConversationInput'),
  archive: mutation('archiveConversation', 'ConversationInput'),
  mute: 'mutation ($id: ID!, $muted: Boolean!) { result: muteConversation(id: $id, muted: $muted) { userErrors { code message } } }',
};
