export { app } from './django.ts';
