// The planners' types refer to this library, which the page never runs. Its types conflict with the DOM's. The root
// tsconfig.json checks its use.
declare module '@peculiar/x509';
