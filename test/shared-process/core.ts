import { sharedTests } from '../unit-tests.ts';
import { runFiles } from './run-files.ts';

runFiles('unit tests of libraries and services', sharedTests('core'));
