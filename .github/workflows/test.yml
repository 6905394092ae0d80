name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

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
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run # ./dev lint and ./dev test

  macos:
    name: macOS (experimental)
    runs-on: macos-15
    continue-on-error: true
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: >-
          brew install bash cmake ninja pkgconf qt qtkeychain protobuf libnghttp2 openssl libarchive libsodium
          zstd lz4 snappy libyaml flatbuffers tomlplusplus etcd
      - run: |
          PKG_CONFIG_PATH=$(brew --prefix libarchive)/lib/pkgconfig ./dev build macos
          build/macos/etcdscope-cli --version
