// What pages, mails and pushes call the things in the record of moderation.

export const measureSentences = {
  MESSAGE: 'Message from the moderators',
  WARN: 'Warning',
  DELETE: 'Post deleted',
  REMOVE_AVATAR: 'Avatar removed',
  REMOVE_HEADER: 'Header image removed',
  LIMIT: 'Account limited',
  SUSPEND: 'Account suspended',
  UNLIMIT: 'Limit lifted',
  RESTORE: 'Suspension lifted',
} as const;

const kindSentences = {
  DECISION: 'Closed without measures',
  ENDED: 'A measure has come to its end',
  NOTE: 'Note',
  APPEAL: 'Appeal',
  APPEAL_GRANTED: 'Decision taken back',
  APPEAL_DECLINED: 'Decision kept',
  ROLE_GIVEN: 'Made a moderator',
  ROLE_TAKEN: 'No longer a moderator',
  RESET_LINK: 'Link for a new password handed out',
  PASSWORD_SET: 'Password set by an operator',
  ACCOUNT_DELETED: 'Account deleted',
  REPORT_CLOSED: 'Report closed',
  INVITATION_CREATED: 'Invitation created',
  INVITATION_REVOKED: 'Invitation revoked',
  APPLICATION_APPROVED: 'Request to join approved',
  APPLICATIONS_REFUSED: 'Requests to join declined',
} as const;

export const outcomeSentences = {
  OPEN: 'Your report is waiting for a moderator.',
  ACTED: 'The moderators have acted on your report.',
  DISMISSED: 'The moderators read your report and took no measures.',
  CLOSED: 'Your report was read and closed.',
} as const;

export interface ModerationNotice {
  readonly kind: keyof typeof kindSentences;
  readonly measures?: readonly (keyof typeof measureSentences)[];
}

type About = { readonly post?: { readonly isMessage?: boolean } | null | undefined };
type Sentence =
  | 'Message deleted'
  | (typeof kindSentences)[ModerationNotice['kind']]
  | (typeof measureSentences)[keyof typeof measureSentences];

export function headlineOf({ kind, measures = [], post }: ModerationNotice & About, t: (text: Sentence) => string): string {
  const sentences = post?.isMessage ? ({ ...measureSentences, DELETE: 'Message deleted' } as const) : measureSentences;
  return measures.map((measure) => t(sentences[measure])).join(' · ') || t(kindSentences[kind]);
}
