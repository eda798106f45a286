# One image for all services: docker build -f deploy/Dockerfile -t quorate .
# deploy/image/rootfs.ts builds the root filesystem, here and without Docker (npm run image).
FROM docker.io/library/node:26.15.1-bookworm-slim AS build
WORKDIR /quorate
COPY . .
RUN --mount=type=cache,target=/root/.npm node deploy/image/rootfs.ts /rootfs

FROM scratch
COPY --from=build /rootfs /
WORKDIR /app
USER 65532:65532
# The compile cache is specific to this Node version and CPU type. Node ignores it elsewhere.
ENV PATH=/usr/local/bin NODE_COMPILE_CACHE=/app/compiled NODE_COMPILE_CACHE_PORTABLE=1
# The argument is services/NAME/main.ts. NAME is watcher, worker, observer, or operator (all three in one).
# libs/service/runtime.ts explains these settings.
ENV MALLOC_ARENA_MAX=1
ENTRYPOINT ["node", "--max-semi-space-size=16"]
