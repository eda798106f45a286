import type { SourceFile } from './sources.ts';

/** `Step` takes any name and arguments, for engines from outside. Our own steps come from a typed builder. */
const plans = /^libs\/(engines|members|controllers)\/|^libs\/reconciler\/(approval|scope)\.ts$/;
const runsSteps = /\.test\.ts$|\/testing\//;

/** The property `step`, up to the end of its object. A destructuring pattern is followed by `=`, `:`, `of` or a body. */
const property =
  /[{,]\s*step(?:: (?![A-Z]|string\b|'\w+' \|)|(?=,\s*(?:subject|why|args)\b(?![^{}]*\}(?:\) (?:=>|\{)|:| = | of ))))/g;

export function stepFindings(files: SourceFile[]): string[] {
  return files
    .filter(({ path }) => plans.test(path) && !runsSteps.test(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(property)].map(
        ({ index }) =>
          `${path}:${text.slice(0, index).split('\n').length}: make this step with a builder, see libs/reconciler/step.ts`,
      ),
    );
}
