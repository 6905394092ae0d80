name: Slow tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

env:
  LANG: C.UTF-8 # the images set no locale
  CCACHE_COMPILERCHECK: content # each run installs the compiler anew
  CCACHE_MAXSIZE: 1G

jobs:
  seeded:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-debian:13-${{ github.sha }}
          restore-keys: ccache-debian:13-
      - run: ./dev test --slow parsers servers walk keyboard

  delayed:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-debian:13-${{ github.sha }}
          restore-keys: ccache-debian:13-
      - run: ./dev test --slow delayed

  faults:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-debian:13-${{ github.sha }}
          restore-keys: ccache-debian:13-
      - run: ./dev test --slow faults-1 faults-2 recovery

  graphs:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-debian:13-${{ github.sha }}
          restore-keys: ccache-debian:13-
      - run: ./dev test --slow graphs

  sanitized:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-sanitized-${{ github.sha }}
          restore-keys: ccache-sanitized-
      - run: ./dev test --slow libfuzzer asan

  gcc:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-gcc-${{ github.sha }}
          restore-keys: ccache-gcc-
      - run: ./dev test --slow gcc-build gcc lint

  instructions:
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # the record is for its GCC and Qt; any other build gets no verdict
      options: --init --shm-size=4g
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-instructions-${{ github.sha }}
          restore-keys: ccache-instructions-
      - run: ./dev test --slow instructions
