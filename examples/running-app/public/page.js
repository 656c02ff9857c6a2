import { createClient } from 'starling-client';

const Page = `{
  feed(name: "runs", first: 20) {
    edges {
      node {
        id text data
        author { name data }
        extKudos { count givenByViewer }
        replies(first: 3) { edges { node { text author { name } } } }
      }
    }
  }
  extWeeklyLeaderboard { meters user { name } }
}`;
const GiveKudos = 'mutation ($postId: ID!) { extGiveKudos(postId: $postId) { position } }';
const NewPosts = 'subscription { publicTimeline { cursor } }';

const { starlingUrl, users } = await (await fetch('/api/config')).json();
const me = users.find(({ name }) => name === new URLSearchParams(location.search).get('user')) ?? users[0];

// The client asks for a token when it needs one, and again when the token expires.
const client = createClient({ url: starlingUrl, token: async () => (await callServer('POST', '/api/token')).token });

async function callServer(method, path, body) {
  const headers = { 'content-type': 'application/json', 'demo-user': me.id };
  const response = await fetch(path, { method, headers, ...(body && { body: JSON.stringify(body) }) });
  const result = await response.json();
  if (!response.ok) throw new Error(result.message);
  return result;
}

async function addRun(form) {
  const { kilometers, text } = Object.fromEntries(new FormData(form));
  const { position } = await callServer('POST', '/api/runs', { meters: Math.round(kilometers * 1000), text });
  // Our server made this write, so tell the client to wait for it.
  client.advanceTo(position);
  form.reset();
}

let latestRefresh = 0;

async function refresh() {
  const thisRefresh = ++latestRefresh;
  const { feed, extWeeklyLeaderboard } = await client.request(Page);
  if (thisRefresh !== latestRefresh) return;
  find('#runs').replaceChildren(...feed.edges.map(({ node }) => renderRun(node)));
  const ranks = extWeeklyLeaderboard.filter(({ user }) => user);
  find('#leaderboard').replaceChildren(...ranks.map(({ user, meters }) => create('li', `${user.name} `, create('b', distance(meters)))));
}

function renderRun({ id, text, data, author, extKudos, replies }) {
  const kudos = create('button', `Kudos · ${extKudos.count}`);
  kudos.disabled = extKudos.givenByViewer;
  kudos.addEventListener('click', () => showOutcome(client.request(GiveKudos, { postId: id })));
  const comments = replies.edges.map(({ node }) => create('blockquote', `${node.author.name}: ${node.text}`));
  return create(
    'article',
    create('h3', `${author.name} ran ${distance(data.run.meters)}`),
    create('small', author.data?.city ?? ''),
    create('p', text),
    ...comments,
    kudos,
  );
}

function showOutcome(change) {
  find('#error').textContent = '';
  change.then(refresh).catch((error) => (find('#error').textContent = error.message));
}

function create(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

const find = (selector) => document.querySelector(selector);
const distance = (meters) => `${(meters / 1000).toFixed(1)} km`;

find('#user').append(...users.map(({ name }) => new Option(name, name, false, name === me.name)));
find('#user').addEventListener('change', ({ target }) => location.assign(`?user=${target.value}`));
find('form').addEventListener('submit', (event) => {
  event.preventDefault();
  showOutcome(addRun(event.target));
});

const newPosts = client.subscribe(NewPosts, {}, { onReset: refresh });
await newPosts.ready;
await refresh();
find('form button').disabled = false;
for await (const _ of newPosts) await refresh();
