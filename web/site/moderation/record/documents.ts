import type { Happened, outcomeSentences } from '../../../../src/i18n/moderation.ts';
import type { Role } from '../../identity/roles/role.ts';

export type Measure = NonNullable<Happened['measures']>[number];

const evidence =
  '{ postId isMessage isQuote url handle createdAt text contentWarning deleted pictures { url description } edits { text contentWarning createdAt } }';
export interface Evidence {
  readonly postId: string;
  readonly isMessage: boolean;
  readonly isQuote: boolean;
  readonly url: string | null;
  readonly handle: string;
  readonly createdAt: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly edits: readonly Pick<Evidence, 'text' | 'contentWarning' | 'createdAt'>[];
  readonly deleted: boolean;
  readonly pictures: readonly { readonly url: string; readonly description: string | null }[];
}

const entry = `{ id at kind handle by decisionId measures rule words until people appealable appeal post ${evidence} }`;
export interface Entry extends Required<Happened> {
  readonly id: string;
  readonly at: string;
  readonly handle: string;
  readonly by: string | null;
  readonly decisionId: string | null;
  readonly rule: string;
  readonly words: string;
  readonly people: number | null;
  readonly until: string | null;
  readonly appealable: boolean;
  readonly appeal: 'OPEN' | 'GRANTED' | 'DECLINED' | null;
  readonly post: Evidence | null;
}

const person = 'handle name createdAt role limited suspended deleted avatar { url }';
export interface Person {
  readonly handle: string;
  readonly name: string;
  readonly createdAt: string;
  readonly role: Role;
  readonly avatar: ProfilePictures['avatar'];
  readonly limited: boolean;
  readonly suspended: boolean;
  readonly deleted: boolean;
}

const profilePictures = 'avatar { url } header { url }';
export type ProfilePictures = Readonly<Record<'avatar' | 'header', { readonly url: string } | null>>;

const reported = `post ${evidence} reports { id at by reason }`;
export interface QueuedCase {
  readonly person: Person;
  readonly post: Evidence | null;
  readonly reports: readonly { readonly id: string; readonly at: string; readonly by: string | null; readonly reason: string }[];
}

export interface Case extends QueuedCase {
  readonly person: Person &
    ProfilePictures & {
      readonly viewerMayChangeSuspension: boolean;
      readonly lastDecision: string | null;
      readonly history: readonly Entry[];
    };
  readonly otherReports: QueuedCase['reports'];
  readonly above: readonly Evidence[];
  readonly quoted: Evidence | null;
  readonly profiles: readonly (ProfilePictures & { readonly name: string; readonly bio: string })[];
}

export interface Appeal {
  readonly at: string;
  readonly words: string;
  readonly viewerMayDecide: boolean;
  readonly decision: Entry;
}

export interface Standing extends Pick<Person, 'handle' | 'limited' | 'suspended'> {
  readonly history: readonly Entry[];
  readonly reports: readonly (Readonly<Record<'id' | 'at' | 'handle' | 'reason', string>> & {
    readonly outcome: keyof typeof outcomeSentences;
  })[];
}

export const recordPageSize = 30;

const mutation = (name: string, more = '') =>
  `mutation ($input: ${name[0]!.toUpperCase()}${name.slice(1)}Input!) { result: ${name}(input: $input) { ${more} userErrors { code message } } }`;

export const documents = {
  queue: `{ moderation { waiting cases(first: 50) { person { ${person} } ${reported} } appeals { at words viewerMayDecide decision ${entry} } }
    applications { id handle reason createdAt } }`,
  case: `query ($handle: String!, $postId: ID) { viewerRole about { rules } moderation { case(handle: $handle, postId: $postId) {
    person { ${person} header { url } viewerMayChangeSuspension lastDecision history ${entry} }
    ${reported} otherReports { id at by reason } above ${evidence} quoted ${evidence} profiles { name bio ${profilePictures} } } } }`,
  record: `query ($after: ID) { moderation { record(first: ${recordPageSize}, after: $after) ${entry} } }`,
  staff: `{ moderation { staff { ${person} } } }`,
  standing: `query ($pass: String) { standing(pass: $pass) { handle limited suspended history ${entry} reports { id at handle reason outcome } } }`,
  notices: '{ standing { unread { id at kind measures rule words post { isMessage } } } }',
  look: 'mutation ($handle: String!, $postId: ID) { lookAtCase(handle: $handle, postId: $postId) }',
  markRead: 'mutation { markStandingRead { userErrors { code } } }',
  decide: mutation('decide'),
  answerAppeal: mutation('answerAppeal'),
  makeNote: mutation('makeNote'),
  setModerator: mutation('setModerator'),
  giveResetLink: mutation('giveResetLink', 'url'),
  appeal: mutation('appeal'),
  deleteSuspendedAccount: mutation('deleteSuspendedAccount'),
};
