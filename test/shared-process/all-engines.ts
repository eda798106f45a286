import { sharedTests } from '../unit-tests.ts';
import { runFiles } from './run-files.ts';

runFiles('unit tests across all engines', sharedTests('all-engines'));
