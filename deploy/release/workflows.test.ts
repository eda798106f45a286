import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'yaml';

test("the published image is built on the Dockerfile's base image", () => {
  const { jobs } = parse(readFileSync('.github/workflows/release.yml', 'utf8'));
  assert.equal(
    jobs.image.container,
    /^FROM (\S+) AS build$/m.exec(readFileSync('deploy/Dockerfile', 'utf8'))?.[1],
  );
});
