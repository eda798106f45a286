import assert from 'node:assert/strict';
import { test } from 'node:test';
import { kafkaSpec } from '../resource.ts';

const secure = { tls: {}, users: [] };
const plain = { name: 'plain', port: 9092, tls: false, authentication: 'none' };
const login = { name: 'login', port: 9093, tls: true, authentication: 'scram-sha-512' };
const nodes = { ...login, type: 'NodePort', host: 'nodes.example' };
const balanced = { ...login, type: 'LoadBalancer', host: 'kafka.example' };
const other = { name: 'other', port: 9094 };

const problemsOf = (listeners: object[], rest: object): string[] =>
  kafkaSpec
    .safeParse({ listeners, ...rest })
    .error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`) ?? [];

test('listeners may have the ports that other operators use', () => {
  assert.deepEqual(problemsOf([plain], {}), []);
  const external = { ...nodes, name: 'external', port: 9094, tls: false, brokers: [{ nodePort: 32_000 }] };
  assert.deepEqual(problemsOf([plain, login, external], { ...secure, anonymous: {} }), []);
});

const refused: [listeners: object[], problem: RegExp, rest?: object][] = [
  [[login, { ...login, port: 9094 }], /^listeners.1.name: the name login is also in spec.listeners.0.name/],
  [[login, { ...login, name: 'other' }], /^listeners.1.port: the port 9093 is also in/],
  [[{ ...login, port: 9404 }], /9404 is reserved/],
  [[{ ...login, port: 19_093 }], /19093 is reserved/],
  [[{ ...login, name: 'a$(b)' }], /lower-case letters and digits/],
  [[{ ...nodes, brokers: [{ advertisedHost: '`id`' }] }], /advertisedHost: a host name/],
  [[{ ...plain, tls: true }], /tls: needs a certificate/, {}],
  [[login], /scram-sha-512 needs spec.users/, { tls: {} }],
  [[{ ...login, tls: false, authentication: 'tls' }], /needs "tls: true"/],
  [[{ ...nodes, authentication: 'none' }], /any external client all rights/, { tls: {} }],
  [[plain], /^anonymous: is required/],
  [[plain], /^anonymous: needs spec.users/, { anonymous: {} }],
  [[{ ...login, nodePort: 32_000 }], /is not for the type Internal/],
  [[{ ...nodes, host: undefined }], /host: is required/],
  [[{ ...balanced, host: '192.0.2.1' }], /must be a DNS name/],
  [[{ ...balanced, brokers: [{ nodePort: 32_000 }] }], /only for the type NodePort/],
  [[balanced, { ...balanced, ...other }], /the load balancer name kafka.example is also in/],
  [
    [balanced],
    /spec.externalAccess/,
    { ...secure, externalAccess: { type: 'LoadBalancer', host: 'kafka.example' } },
  ],
  [
    [
      { ...nodes, nodePort: 32_000 },
      { ...nodes, ...other, brokers: [{ nodePort: 32_000 }] },
    ],
    /node port 32000 is also/,
  ],
  [
    [{ ...balanced, brokers: Array(2).fill({ advertisedHost: 'a.example' }) }],
    /address a.example:9093 is also/,
  ],
  [
    [login],
    /sets this itself/,
    { ...secure, config: { 'listener.name.listener_login.sasl.enabled.mechanisms': 'PLAIN' } },
  ],
];

test('each bad listener gets one error, which names its field', () => {
  for (const [listeners, problem, rest = secure] of refused) {
    const problems = problemsOf(listeners, rest);
    assert.equal(problems.length, 1, `${problem}: ${problems}`);
    assert.match(problems[0] ?? '', problem);
  }
});
