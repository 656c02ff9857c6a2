// The product's own users, who are fictional. Replace this file with your user database and your authentication.

export const users = [
  { id: '0b9f6c1e-5d52-4c0a-9f0e-3a1d7c2b8e41', name: 'Ada', city: 'Leeds' },
  { id: '7e2a4d90-1c6b-4f38-8a57-d94b0e6f2c13', name: 'Ben', city: 'Porto' },
  { id: 'c45d81b7-9e03-4a6f-b2c8-5f17a3e9d064', name: 'Cy', city: 'Ōita' },
];

/** This example has no passwords: it trusts the browser to say who is logged in. */
export function requireLogin(request, response, next) {
  request.user = users.find(({ id }) => id === request.get('demo-user'));
  if (request.user) next();
  else response.status(401).json({ message: 'Log in first.' });
}
