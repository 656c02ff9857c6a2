const refusals = 'userErrors { code message }';
const mutation = (name: string, input: string, fields = '') =>
  `mutation ($input: ${input}!) { result: ${name}(input: $input) { ${fields} ${refusals} } }`;

export const queries = {
  sendsMail: '{ sendsMail }',
  link: 'query ($token: String!) { accountLink(token: $token) { purpose handle address } }',
  email: '{ sendsMail email { address language refused } unconfirmedEmail { address language refused } }',
  undoLinks: '{ waysIn { emailUndoLinks { address expiresAt } } }',
};

export const mutations = {
  requestReset: mutation('requestPasswordReset', 'RequestPasswordResetInput'),
  reset: mutation('resetPassword', 'ResetPasswordInput', 'token'),
  change: mutation('changeEmail', 'ChangeEmailInput'),
  cancel: `mutation { result: cancelEmailChange { ${refusals} } }`,
  confirm: mutation('confirmEmail', 'AccountLinkInput'),
  remove: mutation('removeEmail', 'RemoveEmailInput'),
  undo: mutation('undoEmailChange', 'AccountLinkInput', 'resetToken'),
  setLanguage: mutation('setEmailLanguage', 'EmailLanguageInput'),
};
