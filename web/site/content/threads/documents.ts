import { post } from '../../model/documents.ts';

const line = `fragment Line on ThreadLine { id parentId deleted hidden viewerMayHide viewerMayUnhide post { ...Post } } ${post}`;

export const threadQuery = `query ($url: String!, $first: Int!, $after: ID, $isStart: Boolean!) {
  postByUrl(url: $url) {
    ... @include(if: $isStart) { ...Post line { ...Line } linesAbove { ...Line } }
    linesBelow(first: $first, after: $after) { ...Line }
  }
} ${line}`;

export const threadChanges = `subscription ($id: ID!) { change: threadChanges(id: $id) { line { ...Line } } } ${line}`;

export const talkQuery = `query ($id: ID!) {
  post(id: $id) { whoMayAnswer viewerMayAnswer viewerBeganThread viewerLeftThread viewerInThread othersInTalk { id handle } }
}`;

// The post comes once queries show the change.
const change = (field: string, input = 'ThreadInput') =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { post { id } userErrors { code message } } }`;

export const changes = {
  rule: change('setWhoMayAnswer', 'WhoMayAnswerInput'),
  hide: change('hideAnswer'),
  unhide: change('unhideAnswer'),
  leave: change('leaveThread'),
  rejoin: change('rejoinThread'),
};

export const hideAnswersOf = `mutation ($handle: String!) { result: hideAnswersOf(handle: $handle) { count userErrors { code message } } }`;
