/** For engines from outside, whose schemas are put together with ours and must be of the same version of the library. */
export { z } from 'zod';
