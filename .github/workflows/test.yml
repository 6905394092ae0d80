name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  LANG: C.UTF-8 # the images set no locale
  CCACHE_COMPILERCHECK: content # each run installs the compiler anew
  CCACHE_MAXSIZE: 1G

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:12", "debian:13", "ubuntu:24.04"]
    runs-on: ubuntu-24.04
    container:
      image: ${{ matrix.image }}
      options: --init --shm-size=4g
    timeout-minutes: 150
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-${{ matrix.image }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.image }}-
      - run: .ci/run # ./dev lint, ./dev test and ./dev test --long

  newest-etcd:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 150
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates curl
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-newest-etcd-${{ github.sha }}
          restore-keys: ccache-newest-etcd-
      - run: .ci/newest-etcd

  macos:
    uses: ./.github/workflows/macos.yml
