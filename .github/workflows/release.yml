# Publishes a release under this repository's owner. docs/development/release.md describes it.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency: release

env:
  SOURCE: ${{ github.server_url }}/${{ github.repository }}

jobs:
  tag:
    runs-on: ubuntu-24.04
    outputs:
      image: ${{ steps.name.outputs.image }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # An image's name has no capitals.
      - id: name
        run: echo "image=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/quorate" >>"$GITHUB_OUTPUT"
      - run: node deploy/release/notes.ts "$GITHUB_REF_NAME" "$IMAGE" "$SOURCE"
        env:
          IMAGE: ${{ steps.name.outputs.image }}

  test:
    needs: tag
    uses: ./.github/workflows/test.yml

  image:
    needs: tag
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    # The image gets the Node and the libraries of the machine that builds it, so this is the Dockerfile's build stage.
    container: docker.io/library/node:26.15.1-bookworm-slim
    env:
      IMAGE: ${{ needs.tag.outputs.image }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: node deploy/release/main.ts --only image --source "$SOURCE" out "$IMAGE"
      - uses: actions/upload-artifact@v6
        with:
          name: image-${{ matrix.runner }}
          path: out

  publish:
    needs: [tag, test, image]
    # Its image has Docker, Helm, skopeo and gh.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      IMAGE: ${{ needs.tag.outputs.image }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm run release -- --only packages out "$IMAGE"
      - uses: actions/download-artifact@v6
        with:
          pattern: image-*
          merge-multiple: true
          path: out
      # Helm and skopeo read Docker's login.
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - id: push
        run: |
          digest=$(npm run --silent release:push -- out "$IMAGE")
          echo "digest=$digest" >>"$GITHUB_OUTPUT"
      - uses: actions/attest-build-provenance@v3
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.push.outputs.digest }}
          push-to-registry: true
      - uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: out/SHA256SUMS
      - run: |
          node deploy/release/notes.ts "$GITHUB_REF_NAME" "$IMAGE" "$SOURCE" >notes.md
          gh release create "$GITHUB_REF_NAME" out/* --verify-tag --title "Quorate ${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
