/** External engines must use the same zod version, because their schemas are combined with Quorate's. */
export { z } from 'zod';
