name: Windows

on:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

env:
  LANG: C.UTF-8 # the images set no locale

jobs:
  package:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        if: github.ref_type != 'tag' # a release gets the newest sources of the libraries
        with:
          path: build/windows-cache
          key: windows-${{ hashFiles('packaging/windows/*') }}
      - run: .ci/package-windows
      - uses: actions/upload-artifact@v4
        with:
          name: packages-windows
          path: build/packages/windows/etcdscope-*
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: windows-tests
          path: build/windows-tests
          retention-days: 3

  units:
    needs: package
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - run: git config --global core.autocrlf false # the test data must keep its bytes
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: windows-tests
          path: build/windows-tests
      - run: python tests/packages/windows/native run build/windows-tests
