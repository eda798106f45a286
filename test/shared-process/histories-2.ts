import { runHalfOfHistories } from './run-histories.ts';

runHalfOfHistories(2);
