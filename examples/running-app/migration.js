// Brings in what the product had before it used Starling. Running it again changes nothing, so the app does that at every start.
import { users } from './users.js';

const [ada, , cy] = users;
const oldRuns = [
  { id: 17, userId: cy.id, meters: 12_000, note: 'Along the river, in the rain.', date: '2024-05-04T07:30:00Z', fans: [ada.id] },
];

/** A real product would read these rows from its database, with the users first and the posts oldest first. */
function* existingRows() {
  for (const { id, name, city } of users) yield { type: 'user', id, name, data: { city } };
  for (const { id, userId, meters, note, date, fans } of oldRuns) {
    yield { type: 'post', id, author: userId, text: note, data: { run: { meters } }, createdAt: date };
    for (const fan of fans) yield { type: 'like', user: fan, post: id };
  }
}

/** @param {import('starling-client').ServerClient} client */
export function migrate(client) {
  return client.migrate(existingRows(), { onRejected: (row, { message }) => console.error(`Not migrated: ${message}`, row) });
}
