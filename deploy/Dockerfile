# One image for all services: docker build -f deploy/Dockerfile -t quorate .
# deploy/image/rootfs.ts makes its content, as it does without Docker (npm run image).
FROM docker.io/library/node:24.21.0-bookworm-slim AS build
WORKDIR /quorate
COPY . .
RUN --mount=type=cache,target=/root/.npm node deploy/image/rootfs.ts /rootfs

FROM scratch
COPY --from=build /rootfs /
WORKDIR /app
USER 65532:65532
# Code compiled for this very Node and kind of CPU; anywhere else Node does without.
ENV PATH=/usr/local/bin NODE_COMPILE_CACHE=/app/compiled NODE_COMPILE_CACHE_PORTABLE=1
# The argument is services/NAME/main.ts: of the watcher, the worker, the observer, or the operator, which is all three.
# libs/service/runtime.ts says why Node is started so.
ENV MALLOC_ARENA_MAX=1
ENTRYPOINT ["node", "--max-semi-space-size=16"]
