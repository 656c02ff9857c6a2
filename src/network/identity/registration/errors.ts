export const registrationErrors = {
  'registration-closed': 'New accounts cannot be opened at the moment.',
  'invitation-needed': 'You need an invitation to join.',
  'invitation-invalid': 'This invitation has ended or is used up. Ask for a new one.',
  'reason-needed': 'New accounts need approval. Say why you would like to join.',
  'application-pending': 'Your request is waiting for approval. You can log in once it is approved.',
  'application-refused': 'Your request to join was declined.',
  'application-not-found': 'This request has ended, or somebody else has decided it.',
};
