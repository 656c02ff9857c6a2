import { person } from '../../../model/documents.ts';

export const peopleQuery = `query ($text: String!, $first: Int, $answered: ID!) {
  post(id: $answered) { author { ...Person } othersInTalk { ...Person } }
  search(text: $text, type: USERS, first: $first) { edges { node { ...Person } } }
} ${person}`;

export const hashtagsQuery = `query ($text: String!, $first: Int) {
  search(text: $text, type: HASHTAGS, first: $first) { edges { node { ... on Hashtag { tag postCount } } } }
}`;
