name: macOS (experimental)

on:
  workflow_call:

permissions:
  contents: read

jobs:
  package:
    runs-on: macos-15
    continue-on-error: true
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: .ci/package-macos
      - uses: actions/upload-artifact@v4
        with:
          name: packages-macos
          path: build/packages/macos/etcdscope-*
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: macos-screenshot
          path: build/packages/macos/started.png
