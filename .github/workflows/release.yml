name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  LANG: C.UTF-8 # the images set no locale

jobs:
  linux:
    runs-on: ubuntu-24.04
    container: debian:12 # a newer system makes packages that Debian 12 cannot run
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: .ci/package-linux
        env:
          ETCDSCOPE_MAINTAINER: ${{ vars.ETCDSCOPE_MAINTAINER }}
      - uses: actions/upload-artifact@v4
        with:
          name: packages-linux
          path: build/packages/etcdscope*
          if-no-files-found: error

  windows:
    uses: ./.github/workflows/windows.yml

  macos:
    uses: ./.github/workflows/macos.yml

  slow:
    uses: ./.github/workflows/slow.yml

  draft:
    needs: [linux, windows, macos, slow]
    # It waits for macOS, but does without it.
    if: ${{ !cancelled() && needs.linux.result == 'success' && needs.windows.result == 'success' && needs.slow.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          pattern: packages-*
          merge-multiple: true
          path: build/upload
      - run: .ci/checksums
      - run: .ci/draft
        env:
          GH_TOKEN: ${{ github.token }}
