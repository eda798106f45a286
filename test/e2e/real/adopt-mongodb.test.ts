import { testAdoptions } from '../adoption/phases.ts';

await testAdoptions('mongodb');
