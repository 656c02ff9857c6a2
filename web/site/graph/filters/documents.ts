import { notification, person } from '../../model/documents.ts';

export const suggestionsQuery = `{ suggestions(first: 15) { user { ...Person } followedBy(first: 2) { handle name } } } ${person}`;

export const openingQuery = `{ since: notificationsReadUpTo }`;

export const notificationsQuery = `query (
  $only: NotificationFilter, $exceptGroups: [String!], $since: Position, $first: Int, $after: String
) {
  page: notifications(only: $only, exceptGroups: $exceptGroups, first: $first, after: $after) {
    edges { cursor node { ...News isNew(since: $since) } } pageInfo { hasNextPage endCursor position }
  }
} ${notification}`;

export const choicesQuery = `query ($atLeast: Position) {
  privacy(atLeast: $atLeast) { strangersApart notSuggested hidesReadMarks }
  filters(atLeast: $atLeast) { id title action contexts expiresAt isMutedWord keywords { id keyword wholeWord } }
}`;

const mutation = (field: string, input: string) =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { position userErrors { code message } } }`;

export const changes = {
  privacy: mutation('changePrivacy', 'ChangePrivacyInput'),
  muteWord: mutation('muteWord', 'MuteWordInput'),
  createFilter: mutation('createFilter', 'CreateFilterInput'),
  updateFilter: mutation('updateFilter', 'UpdateFilterInput'),
  deleteFilter: mutation('deleteFilter', 'DeleteFilterInput'),
};
