import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatAddress, parseAddress } from '../../../src/core/control/index.ts';
import { isLoopback, isWildcard } from '../../../src/core/control/setup/address.ts';

const good: readonly [text: string, host: string, port: number][] = [
  [':5379', '127.0.0.1', 5379],
  ['localhost:1', 'localhost', 1],
  ['10.0.0.7:65535', '10.0.0.7', 65_535],
  ['node-1.example.org:5379', 'node-1.example.org', 5379],
  ['[::1]:5379', '::1', 5379],
];

for (const [text, host, port] of good) {
  test(`${text} parses as host ${host} and port ${port}, and round-trips through formatAddress`, () => {
    const address = parseAddress(text);
    assert.deepEqual(address, { host, port });
    assert.deepEqual(parseAddress(formatAddress(address)), address);
  });
}

const bad = ['', '5379', 'a', 'a:', ':0', ':65536', ':-1', '::1:5379', 'a b:1', 'a:1 ', '[]:1'];

for (const text of [...bad, `${'a'.repeat(254)}:1`]) {
  test(`"${text.length > 20 ? '<overlong host>:1' : text}" is rejected as a host:port address`, () => {
    assert.equal(parseAddress(text), null);
  });
}

test('loopback and wildcard addresses are told from all others', () => {
  const hosts = [
    'localhost',
    '::1',
    '127.8.0.1',
    '0.0.0.0',
    '::',
    '10.127.0.1',
    '127.0.0.1.example',
  ];
  assert.deepEqual(
    hosts.filter((host) => isLoopback({ host, port: 1 })),
    ['localhost', '::1', '127.8.0.1'],
  );
  assert.deepEqual(
    hosts.filter((host) => isWildcard({ host, port: 1 })),
    ['0.0.0.0', '::'],
  );
});
