// Types lead from the planners to this library, which the page never runs. Beside those of a browser, its types refuse the keys of
// Node. The project's own tsconfig.json checks its use.
declare module '@peculiar/x509';
