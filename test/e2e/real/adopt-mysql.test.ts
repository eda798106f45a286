import { testAdoptions } from '../adoption/phases.ts';

await testAdoptions('mysql');
