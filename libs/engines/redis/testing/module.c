/* The smallest Redis module: it only registers its name. The first field of the context is the function that finds all others. */
int RedisModule_OnLoad(void **context) {
  int (*find)(const char *, void *) = context[0];
  void (*describe)(void *, const char *, int, int);
  if (find("RedisModule_SetModuleAttribs", &describe) != 0) return 1;
  describe(context, "standin", 1, 1);
  return 0;
}
