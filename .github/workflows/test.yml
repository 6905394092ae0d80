name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  LANG: C.UTF-8 # the images set no locale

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
      - run: .ci/run # ./dev lint and ./dev test

  macos:
    uses: ./.github/workflows/macos.yml
