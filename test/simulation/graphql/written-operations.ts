import type { Variables } from './compare.ts';

/** A document, the variables that it is sent with, and the name of the operation. */
export type Written = readonly [query: string, variables?: readonly Variables[], operationName?: string];

const either: readonly Variables[] = [{ on: true }, { on: false }];
const both: readonly Variables[] = [true, false].flatMap((a) => [true, false].map((b) => ({ a, b })));
const place = 'AQAAAAAAAEAAgAAAAAAAAAEAAAAAAAAAAwAALK1u_A';
const post = 'fragment F on Post { id text author { handle } }';

const conditions: readonly Written[] = [
  ['query ($on: Boolean!) { cluster { transport @include(if: $on) eventLog @skip(if: $on) } }', either],
  ['query ($a: Boolean!, $b: Boolean!) { cluster { eventLog transport @include(if: $a) @skip(if: $b) } }', both],
  ['query ($on: Boolean!) { cluster { eventLog @include(if: $on) } }', either],
  ['query ($on: Boolean!) { cluster @include(if: $on) { eventLog } }', either],
  ['query ($on: Boolean!) { __typename @include(if: $on) cluster { __typename @skip(if: $on) } }', either],
  ['{ cluster { transport @include(if: false) eventLog @skip(if: false) shardCount @include(if: true) } }'],
  // A duplicated field appears if either occurrence is included, at the position of the first included one.
  ['query ($a: Boolean!, $b: Boolean!) { cluster { eventLog @include(if: $a) shardCount eventLog @include(if: $b) transport } }', both],
  ['query ($on: Boolean!) { cluster { eventLog @include(if: $on) shardCount eventLog } }', either],
  ['query ($on: Boolean!) { cluster { eventLog } cluster @include(if: $on) { transport } }', either],
  ['query ($on: Boolean!) { cluster { eventLog } cluster @skip(if: $on) { __typename nodes { id } } }', either],
  ['query ($on: Boolean!) { cluster { nodes { id } } cluster @include(if: $on) { nodes { startedAt } } }', either],
  [
    'query ($a: Boolean!, $b: Boolean!) { cluster @skip(if: $a) { nodes { id } } cluster @skip(if: $b) { nodes { id roles } eventLog } }',
    both,
  ],
  ['query ($on: Boolean!) { cluster { nodes { id roles @skip(if: $on) } nodes @include(if: $on) { shards } } }', either],
  // The same applies to fragments.
  ['query ($on: Boolean!) { cluster { ... @include(if: $on) { eventLog } ... on Cluster @skip(if: $on) { transport } } }', either],
  ['query ($on: Boolean!) { cluster { ...F @include(if: $on) shardCount } } fragment F on Cluster { eventLog nodes { id } }', either],
  ['query ($on: Boolean!) { cluster { ...F @include(if: $on) ...F } } fragment F on Cluster { eventLog nodes { id } }', either],
  ['query ($on: Boolean!) { cluster { ...F ...F @skip(if: $on) } } fragment F on Cluster { eventLog }', either],
  [
    'query ($a: Boolean!, $b: Boolean!) { cluster { ...F @skip(if: $a) shardCount ...F @skip(if: $b) } } fragment F on Cluster { eventLog }',
    both,
  ],
  [
    `query ($a: Boolean!, $b: Boolean!) { cluster { ...F @include(if: $a) shardCount } }
     fragment F on Cluster { transport ...G @include(if: $b) } fragment G on Cluster { eventLog transport }`,
    both,
  ],
  [
    'query ($a: Boolean!, $b: Boolean!) { cluster { shardCount } cluster @skip(if: $a) { ...F } } fragment F on Cluster { __typename @skip(if: $b) eventLog }',
    both,
  ],
  ['query ($on: Boolean!) { a: cluster { ...F @skip(if: $on) } b: cluster { ...F } } fragment F on Cluster { eventLog }', either],
  [
    `query ($on: Boolean!) { search(text: "a", type: USERS) { edges { node {
       ... on User @skip(if: $on) { handle } ... on Post @include(if: $on) { text } ... on Hashtag { tag @skip(if: $on) } } } } }`,
    either,
  ],
  // A condition variable with a default can still be null, which is an error wherever it is evaluated.
  ['query ($on: Boolean = true) { cluster { eventLog transport @include(if: $on) } }', [{}, { on: false }, { on: null }]],
  [
    'query ($on: Boolean = true) { publicTimeline { edges { node { inReplyTo { id } author { id @skip(if: $on) } } } } }',
    [{}, { on: null }],
  ],
  ['query ($on: Boolean!) { cluster { eventLog @include(if: $on) } }', [{}, { on: null }, { on: 'true' }, { on: 1 }]],
];

const selections: readonly Written[] = [
  ['{ __typename }'],
  ['{ type: __typename cluster { a: __typename __typename eventLog } }'],
  ['{ a: cluster { eventLog } cluster { eventLog } a: cluster { transport } }'],
  ['{ cluster { eventLog nodes { id } eventLog nodes { roles id } } cluster { nodes { shards } } }'],
  [`{ a: post(id: "1") { ...F } b: post(id: "2") { ...F inReplyTo { ...F } } } ${post}`],
  [`{ post(id: "3") { createdAt ...F id ...G } } ${post} fragment G on Post { author { name handle } createdAt isReply }`],
  [`{ post(id: "4") { ... on Node { id ... on Post { text ... { url } } } } }`],
  [
    '{ a: node(id: "1") { id } b: node(id: "2") { __typename ... on User { handle } ... on Post { text } } c: node(id: "3") { ...F } } fragment F on Node { id }',
  ],
  [
    '{ node(id: "4") { ... on Tracker { track } ... on Run { label } ... on Notification { kind } ... on Node { id } ... on User { id name } } }',
  ],
  ...['USERS', 'POSTS', 'HASHTAGS'].flatMap((type): readonly Written[] => [
    [`{ search(text: "a", type: ${type}) { edges { node { __typename } } } }`],
    [
      `{ search(text: "b", type: ${type}) { edges { node { __typename ... on User { handle } ... on Post { text } ... on Hashtag { tag } } } } }`,
    ],
    [`{ search(text: "c", type: ${type}) { edges { node { ... on Hashtag { tag } ... on Node { id } } } } }`],
    [
      `{ search(text: "d", type: ${type}) { edges { node { ... on User { it: handle } ... on Post { it: text } ... on Hashtag { it: tag } } } } }`,
    ],
    [
      `{ search(text: "e", type: ${type}) { edges { node { ... on User { l: posts { edges { cursor } } } ... on Post { l: replies { edges { node { id } } } } } } } }`,
    ],
  ]),
  // Names that mean something to JavaScript, or in compiled operations.
  ['{ cluster { constructor: eventLog toString: transport hasOwnProperty: shardCount valueOf: shardCount } }'],
  ['{ cluster { __proto__: eventLog shardCount } }'],
  ['{ __proto__: cluster { eventLog } }'],
  ['{ cluster { if: eventLog null: transport true: shardCount arguments: shardCount class: shardCount await: shardCount } }'],
  [
    '{ data: __typename errors: __typename cluster { __context: eventLog parent: transport data: shardCount then: shardCount length: shardCount } }',
  ],
];

const inputs: readonly Written[] = [
  ['query ($id: ID!) { post(id: $id) { id url } }', [{ id: 'a' }, { id: 7 }, { id: '7' }, { id: 7.5 }, { id: true }, { id: null }, {}]],
  ['{ a: post(id: 7) { url } b: post(id: "7") { url } }'],
  [
    'query ($n: Int) { publicTimeline(first: $n) { pageInfo { endCursor } } }',
    [{ n: 1 }, { n: 1.5 }, { n: '1' }, { n: 2 ** 31 }, { n: true }, { n: null }, {}],
  ],
  ['query ($n: Int = 5) { publicTimeline(first: $n) { pageInfo { endCursor } } }', [{ n: 1 }, { n: null }, {}]],
  ['query ($n: Int! = 5) { publicTimeline(first: $n) { pageInfo { endCursor } } }', [{ n: 1 }, { n: null }, {}]],
  ['query ($n: Int) { post(id: "a") { replies(first: $n) { edges { cursor } } } }', [{}, { n: 1 }, { n: null }]],
  [
    'query ($n: Int) { a: publicTimeline(first: $n) { edges { node { replies(first: $n) { pageInfo { endCursor } } } } } }',
    [{}, { n: 1 }, { n: null }],
  ],
  [
    'query ($n: Int = 2) { post(id: "a") { ...F } } fragment F on Post { replies(first: $n) { pageInfo { endCursor } } }',
    [{}, { n: 1 }, { n: null }],
  ],
  [
    'query ($t: String!) { hashtagTimeline(tag: $t) { pageInfo { endCursor } } }',
    [{ t: '' }, { t: 'é\u0000"\\\n' }, { t: 7 }, { t: ['a'] }, { t: {} }, { t: null }, {}],
  ],
  ['query ($t: String = "a") { hashtagTimeline(tag: $t) { pageInfo { endCursor } } }', [{}, { t: 'b' }, { t: null }]],
  [
    'query ($t: SearchType!) { search(text: "a", type: $t) { edges { cursor } } }',
    [{ t: 'USERS' }, { t: 'users' }, { t: 'toString' }, { t: 1 }, { t: null }, {}],
  ],
  ['query ($t: SearchType = POSTS) { search(text: "a", type: $t) { edges { cursor } } }', [{}, { t: 'USERS' }, { t: null }]],
  ['query ($own: Boolean) { homeTimeline(own: $own) { pageInfo { endCursor } } }', [{}, { own: false }, { own: null }, { own: 'no' }]],
  ['{ a: homeTimeline { pageInfo { endCursor } } b: homeTimeline(own: null) { pageInfo { endCursor } } }'],
  [
    'query ($p: Position) { publicTimeline(atLeast: $p) { pageInfo { position } } }',
    [{}, { p: place }, { p: 'nowhere' }, { p: 7 }, { p: null }],
  ],
  [`{ publicTimeline(atLeast: "${place}") { pageInfo { position } } }`],
  ['{ publicTimeline(atLeast: "nowhere") { pageInfo { position } } }'],
  ['{ hashtagTimeline(tag: """\n    two\n      lines, "quoted" and \\"""\n  """) { pageInfo { endCursor } } }'],
  ['{ hashtagTimeline(tag: "\\u00e9 \\u{1F600} \\t \\/ \\"") { pageInfo { endCursor } } }'],
  [
    'query ($toString: String, $constructor: Int) { hashtagTimeline(tag: "a", after: $toString, first: $constructor) { pageInfo { endCursor } } }',
    [{}, { toString: 'a', constructor: 1 }],
  ],
  ['query ($t: String!) { hashtagTimeline(tag: $t) { pageInfo { endCursor } } }', [{ t: 'a', unknown: 1 }]],
  [
    'query ($a: Int!, $b: String!, $c: SearchType!) { search(text: $b, type: $c, first: $a) { edges { cursor } } }',
    [{}, { a: 'x', b: 1, c: 'x' }, { a: 1, b: 'b', c: 'POSTS' }],
  ],
  [
    'mutation ($i: CreatePostInput!) { createPost(input: $i) { commandId } }',
    [
      { i: { text: 'a' } },
      { i: { text: 'a', inReplyTo: 7, sensitive: true, visibility: 'UNLISTED', commandId: 'c', language: null } },
      { i: { text: null } },
      { i: { text: 'a', nothing: 1 } },
      { i: {} },
      { i: [] },
      { i: 'a' },
      { i: null },
      {},
    ],
  ],
  ['mutation ($i: CreatePostInput = { text: "d" }) { createPost(input: $i) { commandId } }', [{}, { i: { text: 'a' } }, { i: null }]],
  [
    'mutation ($t: String!, $l: String, $v: PostVisibility = UNLISTED) { createPost(input: { text: $t, language: $l, visibility: $v }) { commandId } }',
    [{ t: 'a' }, { t: 'a', l: 'de', v: 'PUBLIC' }, { t: 'a', l: null, v: null }, { l: 'de' }],
  ],
  ['mutation { launchTracker(input: { track: "a" }) { commandId } }'],
  [
    'mutation ($t: [String!]!) { launchTracker(input: { track: $t }) { commandId } }',
    [{ t: ['a', 'b'] }, { t: 'a' }, { t: [] }, { t: [null] }, { t: [1] }, { t: [['a']] }, { t: null }],
  ],
  ['mutation ($t: String!) { launchTracker(input: { track: ["a", $t] }) { commandId } }', [{ t: 'b' }, { t: null }, {}]],
  [
    'mutation ($i: LaunchTrackerInput!) { launchTracker(input: $i) { commandId } }',
    [{ i: { track: 'a' } }, { i: { track: ['a'], source: 'NDJSON_FILE' } }, { i: { track: ['a'], source: null } }],
  ],
  [
    'mutation ($s: TrackerSource) { launchTracker(input: { track: ["moth"], source: $s }) { commandId } }',
    [{}, { s: 'NDJSON_FILE' }, { s: null }],
  ],
  [
    'mutation ($s: TrackerSource! = NDJSON_FILE) { launchTracker(input: { track: ["moth"], source: $s }) { commandId } }',
    [{}, { s: 'STARLING' }],
  ],
];

/** The same fields with many different arguments, so that some of them fail synchronously and some asynchronously. */
const failures = Array.from({ length: 20 }, (_, at): readonly Written[] => [
  [
    `{ publicTimeline(first: ${at}) { edges { cursor node { inReplyTo { id } author { handle posts { edges { cursor } } } mentions { name } linesAbove { id } } } } }`,
  ],
  [
    `{ user(handle: "u${at}") { name followers { edges { followedAt node { handle following { edges { node { id } } } } } } } sessions { device } }`,
  ],
  [
    `mutation { a: like(input: { id: "${at}" }) { post { id } userErrors { code } } b: follow(input: { handle: "u${at}" }) { user { id } position } c: logout { userErrors { field } } }`,
  ],
]).flat();

const others: readonly Written[] = [
  ['mutation { logout { userErrors { code } } logout { userErrors { message } } }'],
  ['query A { __typename } query B { cluster { eventLog } }', [{}], 'B'],
  ['query A { __typename } query B { cluster { eventLog } }', [{}], 'C'],
  ['query A { __typename } query B { cluster { eventLog } }'],
  [
    'query A($x: Int!) { publicTimeline(first: $x) { pageInfo { endCursor } } } query B($x: String!) { hashtagTimeline(tag: $x) { pageInfo { endCursor } } }',
    [{ x: 'a' }, { x: 1 }],
    'B',
  ],
  ['\uFEFF# A comment\n{ cluster, { eventLog,,, } }'],
  ['{ __schema { queryType { name } mutationType { name } directives { name locations args { name defaultValue } } } }'],
  [
    '{ __type(name: "Post") { kind interfaces { name } fields { name type { kind ofType { name } } args { name defaultValue } } } cluster { eventLog } }',
  ],
  [
    'query ($n: String!) { __type(name: $n) { name inputFields { name defaultValue } enumValues { name } possibleTypes { name } } }',
    [{ n: 'Node' }, { n: 'LaunchTrackerInput' }, { n: 'SearchType' }, { n: 'toString' }],
  ],
  // Invalid documents.
  ['{ nothing }'],
  ['{ cluster }'],
  ['{ cluster { eventLog { id } } }'],
  ['{ cluster { ... on User { id } } }'],
  ['{ cluster { a: transport a: eventLog } }'],
  ['{ __typename @nothing }'],
  ['{ ...F }'],
  ['{ __typename } fragment F on Query { __typename }'],
  ['{ ...F } fragment F on Query { ...G } fragment G on Query { ...F }'],
  ['{ hashtagTimeline { pageInfo { endCursor } } }'],
  ['{ hashtagTimeline(tag: "a", tag: "b") { pageInfo { endCursor } } }'],
  ['{ hashtagTimeline(tag: $t) { pageInfo { endCursor } } }'],
  ['query ($t: Int) { __typename }', [{ t: 1 }]],
  ['query ($t: Int) { hashtagTimeline(tag: $t) { pageInfo { endCursor } } }'],
  ['{ cluster { '],
];

export const written: readonly Written[] = [...conditions, ...selections, ...inputs, ...failures, ...others];
