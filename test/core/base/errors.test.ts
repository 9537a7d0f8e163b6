/** Tests how errors are passed between threads, and the assertion helpers. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertPresent, assert as insist } from '../../../src/core/base/assert.ts';
import { fromErrorData, LetoError, toErrorData } from '../../../src/core/base/errors.ts';

test('an error keeps its code and message when it is sent to another thread', () => {
  const error = new LetoError('LETO_DISK_FAILED', 'the disk is full; make room');
  const back = fromErrorData(structuredClone(toErrorData(error)));
  assert.ok(back instanceof LetoError);
  assert.equal(back.code, error.code);
  assert.equal(back.message, error.message);
  assert.equal(back.name, 'LetoError');
});

test('a thrown value that is not a LetoError gets the code LETO_UNEXPECTED', () => {
  const unexpected = (message: string) => ({ code: 'LETO_UNEXPECTED', message });
  assert.deepEqual(toErrorData(new TypeError('no')), unexpected('TypeError: no'));
  assert.deepEqual(toErrorData('a word'), unexpected('a word'));
  assert.deepEqual(toErrorData(undefined), unexpected('undefined'));
});

test('the assertion helper insist() throws only for a false condition, and lists its extra arguments in the error', () => {
  insist(true, 'fine', 1);
  assert.throws(() => insist(false, 'broken'), { code: 'LETO_ASSERTION', message: 'broken' });
  assert.throws(() => insist(0, 'broken', 1, 'b', null), {
    code: 'LETO_ASSERTION',
    message: 'broken (1, b, null)',
  });
});

test('assertPresent returns falsy values, and throws only for null and undefined', () => {
  for (const value of [0, '', false, Number.NaN]) assert.equal(assertPresent(value, 'gone'), value);
  for (const nothing of [null, undefined]) {
    assert.throws(() => assertPresent(nothing, 'gone'), {
      code: 'LETO_ASSERTION',
      message: 'gone',
    });
  }
});

test('a thrown object that is not an Error is described by its message or its class name', () => {
  class Refusal {}
  assert.equal(toErrorData({ message: 'too far' }).message, 'too far');
  assert.match(toErrorData(new Refusal()).message, /^an unexpected Refusal was thrown/);
  assert.match(toErrorData(Object.create(null)).message, /^an unexpected object was thrown/);
});
