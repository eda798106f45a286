import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lackOfRoom } from './partial-room.ts';

const mebibyte = 1024 * 1024;

const problemOf = (used: number, capacity: number, max: number, copy: number, reserved = 0) =>
  lackOfRoom(
    { usedBytes: used * mebibyte, capacityBytes: capacity * mebibyte, maxBytes: max * mebibyte },
    { bytes: copy * mebibyte, reservedBytes: reserved * mebibyte },
  );

test('a copy may fill nine tenths of what the volume can grow to', () => {
  assert.equal(problemOf(600, 1000, 0, 300), undefined);
  assert.match(problemOf(600, 1000, 0, 301) ?? '', /90 % full/);
  assert.equal(problemOf(600, 1000, 2000, 1200), undefined);
});

test('what the server keeps free counts too, also if the volume would grow only later', () => {
  assert.match(problemOf(600, 1000, 0, 20, 500) ?? '', /builds indexes only while 500.* MiB more are free/);
  assert.match(problemOf(600, 1000, 9000, 20, 500) ?? '', /builds indexes/);
  assert.equal(problemOf(600, 2000, 0, 20, 500), undefined);
  assert.equal(problemOf(600, 3000, 9000, 5000, 500), undefined);
});
